//! What followers read of parameters and verdicts after a restore.

use aegis_ledger::{Record as _, query};

use crate::support::world::*;

#[tokio::test]
async fn followers_get_no_answer_from_restored_tables_before_the_new_incarnation() {
    let world = ApiWorld::with_agents(1).await;
    let (mut tables, index) = (world.node.tables(), world.node.index());
    let mut core = query::core(&tables).unwrap();
    core.awaits_incarnation = true;
    tables.write(vec![core.put(())]);
    world.node.set_faults(|faults| faults.behind = Some((tables, index)));
    for path in ["/verdicts", "/parameters/checkout", "/parameters/checkout/history"] {
        let detail = world.get(&format!("{path}?consistency=stale")).send().await.problem(503, "node_behind");
        assert!(detail.contains("was restored"), "{detail}");
    }
    world.read("/verdicts").await;
}
