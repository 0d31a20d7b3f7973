# The images of LinuxServer read `FILE__NAME` for a variable, but not for a label.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    labels: {homepage.widget.password: Hunter2Kd83jd}
  torrent:
    image: lscr.io/linuxserver/qbittorrent:4.6.5
    labels: {homepage.widget.password: Wq7Lm2Xv91Tb}
END
run check stack.yml; says 'homepage\.widget\.password'; lacks FILE__
