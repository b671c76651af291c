//! `aegis meeting list`.

use aegis_answers::meetings::LIST;
use aegis_explain::time::local;

use crate::connection::context::{Context, show_list};
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

pub(crate) async fn list(context: &mut Context<'_>) -> Result<(), Failure> {
    let (client, list) = (context.client()?, LIST.target().largest_pages());
    if context.wants_json() {
        return show_list(context, &client, &list).await;
    }
    let mut table = TextTable::new(&["MEETING", "STATUS", "START", "TITLE"]);
    for meeting in client.read_all(&list).await? {
        let start = local(meeting.starts_at.timestamp());
        table.row(&[&meeting.meeting_id, &meeting.status, &start, &meeting.title]);
    }
    context.console.line(table);
    Ok(())
}
