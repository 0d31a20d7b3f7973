//! Carries out the fixes that remove a password from a file.
//!
//! A client applies the edit of an action before its command, but the password has to be saved first. So such an action
//! has only a command, for which the server saves the password, and then asks the client to make the edit.

use std::collections::VecDeque;

use lsp_server::{ErrorCode, Response};
use serde_json::{Value, json};
use swarm_plan_project::deploy::fixing::{RemovedPassword, SaveError, SavedPasswords};
use swarm_plan_project::repository::disk::path_for_display;
use swarm_plan_project::repository::disk::saved_passwords::FOLDER;

use crate::lsp::server::{RequestError, Server};

/// The name of the command. Its argument is the number of a fix, because clients log their messages.
pub(in crate::lsp) const COMMAND: &str = "swarm-plan.saveAndFix";

/// The start of the ID of the request that asks for the edit.
const REQUEST: &str = "fix";

/// The most fixes that are remembered. A client asks for actions at each move of the cursor.
const MAX_OFFERED: usize = 64;

/// The `MessageType` of a message that asks the user to act.
const WARNING: u8 = 2;

/// A code action in the protocol's format, and the passwords that its edit removes.
pub(super) struct OfferedAction {
    pub json: Value,
    pub passwords: Vec<RemovedPassword>,
}

/// The fixes whose commands a client has, or is carrying out.
#[derive(Default)]
pub(in crate::lsp) struct PasswordFixes {
    /// The number, the workspace edit and the passwords of each, oldest first.
    offered: VecDeque<(u64, Value, Vec<RemovedPassword>)>,
    /// Those whose passwords are saved, and whose edits the client has not confirmed yet.
    started: VecDeque<(SavedPasswords, Vec<RemovedPassword>)>,
}

/// Returns the action for the client. If it removes a password, it gets the command, or else a title that says so.
pub(super) fn offer(
    server: &mut Server,
    OfferedAction { mut json, passwords }: OfferedAction,
) -> Value {
    if passwords.is_empty() {
        return json;
    }
    let title = json["title"].as_str().unwrap_or_default().to_owned();
    if !server.client.runs_commands {
        json["title"] = json!(format!("{title} (removes the password from the file)"));
        return json;
    }

    let offered = &mut server.password_fixes.offered;
    let number = offered.back().map_or(0, |(last, ..)| last + 1);
    let edit = json.as_object_mut().and_then(|it| it.shift_remove("edit")).unwrap_or_default();
    offered.push_back((number, edit, passwords));
    if offered.len() > MAX_OFFERED {
        offered.pop_front();
    }
    json["command"] = json!({ "title": title, "command": COMMAND, "arguments": [number] });
    json
}

/// Handles `workspace/executeCommand` for a fix that removes passwords from a file. It saves them first, so that they
/// are not lost, and then asks the client to make the edit.
pub(in crate::lsp) fn execute(server: &mut Server, params: &Value) -> Result<Value, RequestError> {
    let failure = |message: String| RequestError::new(ErrorCode::RequestFailed, message);
    // The only argument is the number under which `offer` has stored the fix.
    let number = params["arguments"][0].as_u64().filter(|_| params["command"] == COMMAND);
    let offered = server.password_fixes.offered.iter().find(|(it, ..)| Some(*it) == number);
    let Some((_, edit, passwords)) = offered.cloned() else {
        return Err(failure("this fix is no longer available; choose it again".to_owned()));
    };

    let saved = SavedPasswords::save(&passwords).map_err(|SaveError { folder, source }| {
        failure(format!(
            "nothing was changed, because the password cannot be saved in {}: {source}",
            path_for_display(&folder)
        ))
    })?;
    server.password_fixes.started.push_back((saved, passwords));
    let sent = server.send_request(REQUEST, "workspace/applyEdit", json!({ "edit": edit }));
    sent.map(|()| Value::Null).map_err(|it| failure(it.to_string()))
}

/// Handles the client's answer to an edit that removes passwords from a file, after [`execute`] has saved copies of
/// them. Tells the user where the copies are, or deletes them if the client answers that it has not applied the edit.
pub(in crate::lsp) fn finish(server: &mut Server, response: &Response) {
    // Ignore the answers to other requests.
    if !response.id.to_string().contains(&format!("{REQUEST}-")) {
        return;
    }
    let Some((saved, passwords)) = server.password_fixes.started.pop_front() else { return };
    // After an error, the edit may have been made in part, so the copies stay.
    if response.response_result.as_ref().is_ok_and(|it| it["applied"] == false) {
        return saved.delete();
    }

    for (instruction, file) in saved.instructions_with_files(&passwords) {
        // Helix cuts a message off after one line, so the file comes first, without the directories above its folder.
        let start = file
            .and_then(|it| it.file_name())
            .map_or_default(|name| format!("{FOLDER}/{} has the password; ", name.display()));
        let message =
            json!({ "type": WARNING, "message": format!("swarm-plan: {start}{instruction}") });
        if let Err(error) = server.notify("window/showMessage", message) {
            log::debug!("the client was not told where a password is: {error}");
        }
    }
}
