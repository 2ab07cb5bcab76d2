//! Texts about typed programs that the browser keeps.

pub const DRAFT_NOT_KEPT: &str = "This browser’s storage is blocked, so your text is lost when you leave this page. Copy it first.";
pub const DRAFT_IN_TAB_ONLY: &str = "This browser’s storage is full or blocked, so your text lasts only as long as this tab. Copy it first.";
pub const CHANGED_ELSEWHERE: &str = "Another tab has changed this text.";
pub const VERSION_PASSED: &str = "Passed";
pub const VERSION_UNDATED: &str = "From an earlier visit";
pub const RESTORE_VERSION: &str = "Restore";

pub const USE_AS_ANSWER: &str = "Use this as my answer";
pub const NOT_MY_ANSWER_YET: &str = "It is not your answer yet.";
pub const LINKED_PASS: &str = "You have opened a link, so this program does not count for you yet.";
pub const CHANGED_FROM_LINK: &str = "You have changed the link’s program.";
pub const RESULT_IS_OLD: &str = "This result is for your earlier program.";
pub const PICTURE_IS_OLD: &str = "The picture shows another program, not the one in the editor.";

pub fn earlier_versions(count: usize, has_pass: bool) -> String {
    format!("Earlier versions ({count}){}", if has_pass { ", with your last pass" } else { "" })
}
