//! Groups the operations for `/docs` like the commands of `aegis`. `/openapi.json` keeps its tags, since generators name
//! classes after them.

use aegis_answers::BASE;
use utoipa::openapi::OpenApi;

const SPLIT_TAG: &str = "governance";

pub(super) fn group_by_noun(mut document: OpenApi) -> OpenApi {
    for (path, item) in &mut document.paths.paths {
        let operations = [&mut item.get, &mut item.post, &mut item.put, &mut item.delete];
        let tags = operations.into_iter().flatten().flat_map(|it| it.tags.iter_mut().flatten());
        for tag in tags.filter(|tag| *tag == SPLIT_TAG) {
            noun(path).clone_into(tag);
        }
    }
    document.tags.get_or_insert_default().retain(|tag| tag.name != SPLIT_TAG);
    document.info.description = document.info.description.map(|text| {
        format!("<details><summary>A first vote with curl, signatures and errors</summary>\n\n{text}\n\n</details>")
    });
    document
}

fn noun(path: &str) -> &str {
    match path.trim_start_matches(BASE).split('/').nth(1).unwrap_or(SPLIT_TAG) {
        "agent-removals" | "invitations" | "reputations" => "agents",
        "detections" | "judgements" => "analysis",
        "approval-overrides" | "approval-rules" => "approvals",
        "deciders" => "cluster",
        "retention-rules" => "erasures",
        "experiments" | "modules" | "parameters" | "tiers" => "policies",
        noun => noun,
    }
}
