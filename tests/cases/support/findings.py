#!/usr/bin/env python3
"""findings.py PROGRAM CASE: runs a case whose `case.json` has a `command`, and exits with 0 if it is right.

The other cases of its kind show which rules must be silent about a correct file. README.md has the fields.
"""
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(sys.argv[-1]).resolve().parent
NEAR = 2
SECONDS = 120
SEVERITIES = ['hint', 'info', 'warning', 'error']


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    binary, wanted = os.path.abspath(sys.argv[1]), Path(sys.argv[2]).name
    cases = {at.parent.name: json.loads(at.read_text()) for at in sorted(HERE.glob('*/case.json'))}
    case = cases[wanted]
    is_correct_file = 'output' not in case and not case['expect']
    cases = {name: it for name, it in cases.items()
             if name in (wanted, case.get('twin')) or is_correct_file and it.get('kind') == case['kind']}
    found = {name: run(binary, name, it) for name, it in cases.items()}
    sys.exit(judge(wanted, cases, found, rules_of_kinds(cases, found)))


def run(binary, name, case):
    """The findings of the case's command, or a text that says why there are none.

    For a case with `output` the exit code and the text that the command wrote.
    """
    words = [binary, *shlex.split(case['command'])]
    if 'output' not in case:
        words += ['--format', 'json']
    # In a copy, away from the settings and the repository that the cases themselves lie in.
    with tempfile.TemporaryDirectory() as there:
        folder = shutil.copytree(HERE / name, Path(there, name), ignore=shutil.ignore_patterns('case.json'))
        clean = {'PATH': os.environ.get('PATH', ''), 'HOME': there, 'DOCKER_HOST': f'unix://{there}/none.sock'}
        try:
            done = subprocess.run(words, cwd=folder, env=clean, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, errors='replace', timeout=SECONDS)
        except subprocess.TimeoutExpired:
            return f'no answer within {SECONDS} s'
        except OSError as error:
            sys.exit(f'cannot run {binary}: {error}')
    if 'output' in case:
        return done.returncode, ' '.join((done.stdout + done.stderr).split())
    try:
        return json.loads(done.stdout)['findings']
    except (ValueError, KeyError, TypeError):
        said = (done.stderr or done.stdout).strip().splitlines()
        return f'exit {done.returncode} without findings: {said[0] if said else "no output"}'


def judge(name, cases, found, own):
    """Why a case is not right, or nothing."""
    case, findings = cases[name], found[name]
    if isinstance(findings, str):
        return findings
    if 'output' in case:
        return differs(case['output'], *findings)
    for rule in case['silent']:
        for it in findings:
            if it['rule'] == rule:
                return f'{place(it)}: {rule} must not fire'
    for expected in case['expect']:
        if not answers(name, expected, cases, found):
            return (f"{expected['file']}:{expected['line']}: "
                    f"no {expected.get('severity', 'finding')} about {expected['about']}")
    for word in case.get('once', []):
        if sum(word in it['message'] for it in findings) > 1:
            return f'{word}: more than one finding'
    if case['expect']:
        return None
    for it in findings:
        if it['severity'] not in ('error', 'warning') or it['rule'] in case.get('known', []):
            continue
        if it['rule'] in own[case['kind']] or any(hits(it, spot) for spot in case.get('watch', [])):
            return f"{place(it)}: {it['rule']} about what is right"
    return None


def differs(output, code, text):
    """What a command wrote other than it should, or nothing."""
    if code != output.get('exit', code):
        return f"exit {code}, not {output['exit']}"
    for words in output.get('contains', []):
        if not mentions(text, words):
            return f'the output says nothing about {words}'
    for words in output.get('lacks', []):
        if not text.strip():
            return 'the command prints nothing'
        if mentions(text, words):
            return f'the output says {words}'
    return None


def answers(name, expected, cases, found):
    """The findings that answer an expectation, without rules that say the same of the right twin."""
    case = cases[name]
    noise = set(case.get('noise', []))
    twin = case.get('twin')
    if twin in cases and isinstance(found[twin], list):
        spots = cases[twin].get('watch', [])
        noise |= {it['rule'] for it in found[twin] if any(hits(it, spot) for spot in spots)}
    least = SEVERITIES.index(expected.get('severity', SEVERITIES[0]))
    return [it for it in found[name] if it['rule'] not in noise and hits(it, expected)
            and SEVERITIES.index(it['severity']) >= least]


def rules_of_kinds(cases, found):
    """For each kind the rules that answer its expectations."""
    own = {case['kind']: set() for case in cases.values()}
    for name, case in cases.items():
        if isinstance(found[name], list):
            for expected in case['expect']:
                own[case['kind']] |= {it['rule'] for it in answers(name, expected, cases, found)}
    return own


def hits(finding, spot):
    """Whether a finding stands at a place, or near it, and mentions what it is about."""
    spots = [spot, *spot.get('or', [])]
    at = (os.path.basename(finding['path']), finding['range']['start']['line'])
    if not any(os.path.basename(it['file']) == at[0] and abs(it['line'] - at[1]) <= NEAR for it in spots):
        return False
    fix = finding['fix'] or {'title': '', 'edits': []}
    told = [finding['service'], finding['message'], finding['help'], fix['title'], *finding['notes']]
    told += [it['message'] for it in finding['related']] + [it['replacement'] for it in fix['edits']]
    return mentions('\n'.join(filter(None, told)), spot['about'])


def mentions(text, words):
    """Whether a text has one of the words between bars."""
    return any(word.lower() in text.lower() for word in words.split('|'))


def place(finding):
    return f"{finding['path']}:{finding['range']['start']['line']}"


if __name__ == '__main__':
    main()
