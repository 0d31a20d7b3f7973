"""The argument with which a known server gets its address is read, also in a script. A client's argument is no such address."""
from variants import findings_of

STACK = "services:\n  portal:\n    image: example/portal:1.8\n    command: COMMAND\n"
RULE = "listens-on-virtual-address"
for command in (
    "python manage.py runserver --noreload portal:8000",
    "sh -c 'python manage.py migrate && python manage.py runserver portal:8000'",
    "php -S portal:8000",
    "php artisan serve --host=portal",
    "uwsgi --http portal:8000 --module shop",
    "sh -c 'uvicorn shop:app --host portal'",
):
    assert len(findings_of(RULE, STACK, "COMMAND", command)) == 1, command
for command in (
    "python manage.py runserver 0.0.0.0:8000",
    "php artisan cache:warm --host=portal",
    "sh -c 'curl portal:8000; python manage.py runserver 0.0.0.0:8000'",
):
    assert not findings_of(RULE, STACK, "COMMAND", command), command
