//! Tests files that repeat one text many times, as a broken program may write them. The time to read or refuse them must
//! grow only linearly with their length.

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

use crate::voter::policy_file;

/// A linear parser keeps this limit, and a quadratic one exceeds it.
const CPU_TIME_MAX: Duration = Duration::from_secs(10);
const BYTES: usize = 256 << 10;

/// The beginnings of the test files: nothing, or the first lines of an election format.
const BEGINNINGS: [&str; 7] = [
    "",
    "3 1\n",
    "# NUMBER ALTERNATIVES: 3\n# ALTERNATIVE NAME 1: a\n# ALTERNATIVE NAME 2: b\n# ALTERNATIVE NAME 3: c\n",
    "=a:[Ann]\n",
    "1st choice,2nd choice\n",
    "a,b,c\n",
    "sep=\"\n",
];
const REPEATED: [&str; 40] = [
    "1 1 2 0\n",
    "1 1=2=",
    "1 ",
    "-1 ",
    "-1\n",
    "0\n",
    "(",
    "\"",
    "\" \"",
    "\"a\" ",
    "'",
    "1: 1,2\n",
    "1: {1,2}\n",
    "1: {",
    "{1},",
    "{",
    "}",
    "1:a>b\n",
    "1:a=b,",
    "1:a/5,",
    "a>",
    "[",
    "=a:[b]\n",
    "{a:b}\n",
    ",",
    ";",
    "|",
    "a,",
    "a,b\n",
    "1,2\n",
    "\"a\n",
    "#",
    "# a: b\n",
    "\n",
    " ",
    "e\u{301}",
    "\u{feff}",
    "\0",
    "```\n",
    "[",
];

fn cpu_time() -> Duration {
    clock_gettime(ClockId::ThreadCPUTime).try_into().unwrap()
}

#[test]
fn the_time_to_read_a_file_grows_linearly_with_its_length() {
    let folder = tempfile::tempdir().unwrap();
    let policy = folder.path().join("policy.json");
    let options = aegis_elections::ReadOptions::default();
    for beginning in BEGINNINGS {
        for repeated in REPEATED {
            let text = format!("{beginning}{}", repeated.repeat(BYTES / repeated.len()));
            std::fs::write(&policy, &text).unwrap();
            let begun = cpu_time();
            drop(aegis_elections::parse(text.into_bytes(), &options, &|_| None));
            assert!(policy_file::read(&policy).is_err());
            let took = cpu_time() - begun;
            assert!(took < CPU_TIME_MAX, "{beginning:?} {repeated:?}: {took:?}");
        }
    }
}
