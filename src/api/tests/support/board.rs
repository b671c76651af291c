//! A private space with members.

use aegis_crypto::claims::VoteClaims;
use serde_json::{Value, json};

use crate::support::client::ServerReply;
use crate::support::world::*;

pub struct BoardClient {
    pub world: ApiWorld,
    /// The space's id, and its members with their tokens.
    pub id: String,
    pub members: Vec<(String, String)>,
}

impl BoardClient {
    /// A node with the agents `a1` and `a2`, and a private space with three members.
    pub async fn new() -> Self {
        Self::within(ApiWorld::with_agents(2).await).await
    }

    pub async fn within(world: ApiWorld) -> Self {
        let create = json!({"space": "board", "public": false});
        world.admin("/spaces", &create).await.done();
        let spaces = world.get("/spaces").token(ADMIN).send().await.ok(200);
        let id = spaces["spaces"][0]["id"].as_str().unwrap().to_owned();
        let mut members = Vec::new();
        for n in 11..14 {
            let agent =
                json!({"space": "board", "name": format!("Xylophone {n}"), "type": "human", "public_key": jwk(n)});
            let agent = world.admin("/agents", &agent).await.ok(201);
            let agent = agent["agent_id"].as_str().unwrap().to_owned();
            assert!(agent.starts_with(&id), "{agent}");
            let token = world.token(&agent).await;
            members.push((agent, token));
        }
        Self { world, id, members }
    }

    pub async fn propose(&self) -> String {
        let document = document(json!({"title": "xylophone", "open": true}));
        let request = self.world.post("/proposals").token(&self.members[0].1);
        let reply = request.json(&document).send().await.ok(201);
        reply["proposal_id"].as_str().unwrap().to_owned()
    }

    pub async fn read(&self, path: &str) -> Value {
        let request = self.world.get(path).token(&self.members[0].1);
        request.send().await.ok(200)
    }

    pub async fn vote(&self, member: usize, proposal: &str) -> ServerReply {
        let form = self.read(&format!("/proposals/{proposal}/ballot")).await;
        let n = 11 + u32::try_from(member).unwrap();
        let claims = VoteClaims {
            aud: self.world.cluster_id(),
            sub: self.members[member].0.clone(),
            proposal: proposal.to_owned(),
            digest: serde_json::from_value(form["digest"].clone()).unwrap(),
            round: 1,
            said: "for".into(),
            confidence: "0.9".to_owned(),
            justification_sha256: None,
            jti: format!("{n}-{proposal}"),
            iat: self.world.node.now_s(),
            exp: None,
            seq: None,
        };
        let ballot = ballot(n, &claims);
        self.world.post("/votes").json(&ballot).send().await
    }
}
