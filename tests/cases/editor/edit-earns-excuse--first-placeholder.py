window = Typist()
assert window.rules() == []
window.open("web.env")
window.document = {"uri": Path("web.env").resolve().as_uri()}
soon(window.rules, ["invalid-template"])
