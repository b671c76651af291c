"""Runs a command under a terminal, and answers the questions of ssh as a slow person would."""

import os
import pty
import re
import select
import sys

QUESTIONS = {b"(yes/no/[fingerprint])? ": b"yes\n", b"id_ed25519': ": b"sesame\n"}

process, terminal = pty.fork()
if not process:
    os.execvp("bash", ["bash", "-c", sys.argv[1]])
screen, answered = b"", 0
# The first answer takes longer than the command's --timeout.
thinking_s = 7.0
while True:
    question = next((it for it in QUESTIONS if screen[answered:].endswith(it)), None)
    if question and not select.select([terminal], [], [], thinking_s)[0]:
        asked = sum(screen[answered:].count(it) for it in QUESTIONS)
        assert asked == 1, screen.decode()
        os.write(terminal, QUESTIONS[question])
        answered, thinking_s = len(screen), 0.1
    try:
        screen += os.read(terminal, 4096)
    except OSError:
        break
print(screen.decode())
assert b"sesame" not in screen
assert len(re.findall(b"authenticity of host", screen)) == 3
sys.exit(os.waitstatus_to_exitcode(os.waitpid(process, 0)[1]))
