//! Checks the commands that a lesson gives for a real server.

use lockscope_conformance as conformance;
use lockscope_lesson::{Checked, Lesson, Located};

/// Runs a lesson's real-server commands on simulated servers, and compares the output.
pub fn add_to(mut checked: Checked, lesson: &Lesson) -> Checked {
    for server in &lesson.machines {
        let lines: Vec<&str> = server.lines.iter().map(|line| line.text.text.as_str()).collect();
        for (line, printed) in server.lines.iter().zip(conformance::run_shell(&lines)) {
            let expected = line.prints.as_ref().map_or("", |prints| prints.text.as_str());
            let place = line.prints.as_ref().map_or(line.text.place, |prints| prints.place);
            let (place, message) = match printed {
                Ok(printed) if printed == expected => {
                    checked.passed += 1;
                    continue;
                }
                Ok(printed) => {
                    (place, format!("a simulated server prints {printed:?}, expected {expected:?}"))
                }
                Err(what) => (line.text.place, format!("not modelled: {what}")),
            };
            checked.failed.push(Located { place, message });
        }
    }
    checked
}
