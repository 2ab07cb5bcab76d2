//! The report on an attempt as JSON. Lines and data sets count from 1, as in its sentences.

use lockscope_adversary::Search;
use lockscope_narrate::EvidenceRow;
use lockscope_problem::{Problem, Report, RoleMark, ShownRun, Verdict};
use serde_json::{Value, json};

use crate::output::json_text;

pub(super) fn refusal(problem: &Problem, errors: &[String]) -> String {
    json_text(
        &json!({ "schema": 1, "problem": problem.id, "verdict": "refused", "errors": errors }),
    )
}

pub(super) fn report(problem: &Problem, report: &Report, search: &Search) -> String {
    let (verdict, details) = match &report.verdict {
        Verdict::Failed(failure) => (
            "failed",
            json!({
                "run": run(problem, &failure.run),
                "goal": problem.goal[failure.goal],
                "result": failure.result,
                "clues": failure.clues,
                "evidence": Vec::from_iter(failure.evidence.rows.iter().map(evidence_row)),
            }),
        ),
        Verdict::Passed(pass) => (
            "passed",
            json!({
                "lines": pass.lines,
                "par": problem.par,
                "remark": pass.remark,
                "skipped_lesson": problem.lesson.as_ref().filter(|_| pass.skips_lesson),
                "samples": Vec::from_iter(pass.samples.iter().map(|one| run(problem, one))),
                "beyond": pass.beyond.as_ref().map(|one| run(problem, one)),
            }),
        ),
        Verdict::Partial(why) => ("partial", json!({ "reason": why })),
    };
    json_text(&json!({
        "schema": 1,
        "problem": problem.id,
        "verdict": verdict,
        "headline": report.headline,
        "bounds": report.bounds,
        "runs": search.runs(),
        "events": search.events(),
        verdict: details,
    }))
}

fn run(problem: &Problem, run: &ShownRun) -> Value {
    let mark = |RoleMark { role, mark }: &RoleMark| {
        let role = &problem.roles[*role].name;
        json!({ "role": role, "line": mark.line + 1, "label": mark.label })
    };
    json!({
        "data_set": run.data_set + 1,
        "data": run.data,
        "attack": run.attack,
        "edits": run.edits,
        "marks": Vec::from_iter(run.marks.iter().map(mark)),
    })
}

fn evidence_row(row: &EvidenceRow) -> Value {
    let line = row.line.map(|line| line.index + 1);
    json!({ "at_us": row.at.0, "who": row.who, "line": line, "code": row.code, "what": row.what })
}
