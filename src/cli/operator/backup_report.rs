//! Tells the nodes of a backup or a drill.

use aegis_answers::cluster::BackupReport;
use aegis_client::readings::PATIENCE;
use aegis_client::{Client, ClientError};
use futures::future::join_all;

/// Fails only if no node takes the report.
pub(super) async fn report_to_all(client: &Client, report: BackupReport) -> Result<(), ClientError> {
    let sent = client.endpoints().map(|it| async move { client.only(it, PATIENCE)?.send_backup_report(report).await });
    join_all(sent).await.into_iter().map(|sent| sent.map(drop)).reduce(Result::or).unwrap_or(Ok(()))
}
