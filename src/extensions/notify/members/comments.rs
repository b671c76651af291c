//! Tells members about new comments and suggestions.

use aegis_answers::comments::RecentComment;
use aegis_ledger::AgentId;
use aegis_mailing::MailFolder;
use jiff::Timestamp;

use super::letters::LetterRecipient;
use super::post::{Allowance, Post, PostResult};
use crate::comments::CommentNews;
use crate::error::NotifyError;

/// The member's address and the time when it was confirmed, if the member gets mail.
fn address(folder: &MailFolder, member: &AgentId) -> Result<Option<(LetterRecipient, i64)>, NotifyError> {
    let space = folder.space_of(member);
    if space.limit()? == 0 {
        return Ok(None);
    }
    let subscription = space.subscription(member)?;
    let since = subscription.confirmed_at;
    Ok(LetterRecipient::subscribed(member, subscription).map(|to| (to, since)))
}

/// Whether a member had an address when a comment was written.
pub(super) fn wants(folder: &MailFolder, member: &AgentId, comment: &RecentComment) -> Result<bool, NotifyError> {
    let written_at = comment.created_at.timestamp().as_second();
    Ok(address(folder, member)?.is_some_and(|(_, since)| since <= written_at))
}

/// Returns the time of the next attempt if the mail cannot be sent now.
pub(super) async fn send(
    folder: &MailFolder,
    news: &CommentNews,
    post: &mut Post,
) -> Result<Option<Timestamp>, NotifyError> {
    let Some((to, _)) = address(folder, &news.recipient)? else {
        return Ok(None);
    };
    let allowance = Allowance::Comments(&news.recipient);
    if let Some(at) = post.delay(&allowance).await? {
        return Ok(Some(at));
    }
    let letter = post.writer(folder)?.about_comments(news, &to);
    let attempt = (news.name(), String::new());
    Ok(match post.send(attempt, &allowance, &letter).await? {
        PostResult::Failed(at) => Some(at),
        PostResult::Sent | PostResult::GivenUp => None,
    })
}
