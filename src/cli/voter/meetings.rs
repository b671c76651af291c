//! `aegis meeting list`.

use aegis_answers::meetings::LIST;
use aegis_explain::time::local;

use crate::connection::context::Context;
use crate::connection::whole_list::WholeList;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

pub(crate) async fn list(context: &mut Context<'_>) -> Result<(), Failure> {
    let list = WholeList::read(&context.client()?, &LIST.target().largest_pages()).await?;
    let mut table = TextTable::new(&["MEETING", "STATUS", "START", "TITLE"]);
    for meeting in list.items() {
        let start = local(meeting.starts_at.timestamp());
        table.row(&[&meeting.meeting_id, &meeting.status, &start, &meeting.title]);
    }
    context.console.show(&list, table)
}
