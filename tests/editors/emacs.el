;;; emacs.el --- End-to-end test of findings, completion, rename, fixes and formatting  -*- lexical-binding: t -*-

;;; Code:

(require 'cl-lib)
(require 'package)
(package-initialize)
(require 'eglot)
(require 'flymake)
(add-to-list 'load-path (getenv "PLUGIN"))
(require 'swarm-plan)

(defun expect (what ok &optional seen)
  "Exit with an error unless OK.  Print the expectation WHAT, and SEEN or the buffer."
  (unless ok
    (message "Emacs: %s; there is:\n%s" what (or seen (buffer-string)))
    (kill-emacs 1)))

(defun await (what condition &optional seen)
  "Wait until CONDITION holds.  On timeout, fail with WHAT and the result of calling SEEN."
  (let ((until (+ (float-time) (string-to-number (getenv "PATIENCE")))))
    (while (and (not (funcall condition)) (< (float-time) until))
      (accept-process-output nil 0.02))
    (expect what (funcall condition) (and seen (funcall seen)))))

(defun findings ()
  "Return the line number and message of each Flymake diagnostic."
  (mapcar (lambda (it) (format "%d %s" (line-number-at-pos (flymake-diagnostic-beg it)) (flymake-diagnostic-text it)))
          (flymake-diagnostics)))

(defun found ()
  "Return non-nil if the `depends_on' finding is shown on line 5."
  (cl-some (lambda (it) (string-match-p "\\`5 .*depends_on" it)) (findings)))

(defun listed ()
  "Return the Flymake diagnostics as a string, one per line."
  (string-join (findings) "\n"))

(defun go (line column)
  "Move to LINE and COLUMN."
  (goto-char (point-min))
  (forward-line (1- line))
  (move-to-column column))

(defun hold (regexp)
  "Return the number of matches for REGEXP in the buffer."
  (count-matches regexp (point-min) (point-max)))

(find-file (getenv "STACK"))
(expect "a stack file has its mode" (eq major-mode 'swarm-plan-mode) (symbol-name major-mode))
(let ((eglot-sync-connect 10))
  (apply #'eglot--connect (eglot--guess-contact)))
(await "the server is attached" #'eglot-managed-p)
(flymake-mode 1)
(await "depends_on is found in line 5" #'found #'listed)

;; Get the candidates that `completion-at-point' would list.
(go 8 17)
(insert "\n      upd")
(eglot--signal-textDocument/didChange)
(let* ((capf (eglot-completion-at-point))
       (all (and capf (all-completions "upd" (nth 2 capf)))))
  (expect "`update_config' completes `upd' in deploy"
          (cl-some (lambda (it) (string-prefix-p "update_config" it)) all)
          (format "%S" all)))
(delete-region (point-min) (point-max))
(insert-file-contents (getenv "STACK"))
(eglot--signal-textDocument/didChange)

;; Rename a network at its declaration.
(go 13 3)
(eglot-rename "inner")
(await "the network is renamed in three places"
       (lambda () (and (= 3 (hold "inner")) (= 0 (hold "backend")))))

;; Choose a fix from the offered code actions.
(when (eglot--server-capable :codeActionProvider)
  (go 5 8)
  (cl-letf (((symbol-function 'completing-read)
             (lambda (_prompt items &rest _)
               (or (cl-find-if (lambda (it) (string-match-p "list" it))
                               (mapcar (lambda (it) (if (consp it) (car it) it)) items))
                   (expect "a fix is offered" nil (format "%S" items))))))
    (let ((last-nonmenu-event ?x))
      (eglot-code-actions (point) (line-end-position) nil t)))
  (eglot--signal-textDocument/didChange)
  (await "depends_on is a list" (lambda () (= 1 (hold "depends_on:\\(?: \\[ ?db ?\\]\\|\n *- db\\)"))))
  (await "the finding is gone" (lambda () (not (found))) #'listed))

;; Format a badly spaced line.
(go 3 0)
(delete-region (point) (line-end-position))
(insert "    image:    nginx:1.27   ")
(eglot--signal-textDocument/didChange)
(eglot-format-buffer)
(go 3 0)
(expect "the third line is laid out"
        (equal "    image: nginx:1.27" (buffer-substring (point) (line-end-position))))

(message "Emacs: findings, completion, rename, fix and layout")
(set-buffer-modified-p nil)
(kill-emacs 0)

;;; emacs.el ends here
