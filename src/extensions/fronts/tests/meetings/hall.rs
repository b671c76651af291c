//! A meeting in virtual time, whose members read the pages and send their forms as `aegis ui` does.

use aegis_answers::{Raw, Target};
use aegis_language::Language;
use aegis_ledger::Ordered;
use aegis_testkit::room::Room;
use aegis_testkit::{World, agent};
use aegis_web::{Api, ApiError, BrowserRequest, SignedForm};
use bytes::Bytes;
use futures::future::BoxFuture;
use serde_json::Value;

use crate::pages::words_in;
use crate::support::node::{TestNode, TestNodeState};
use crate::support::world::ApiWorld;

pub const MEMBERS: u32 = 6;

pub struct Hall {
    pub room: Room,
    pub api: ApiWorld,
    pub language: Language,
    /// Comments and drafts can be read only with a token.
    pub token: Option<&'static str>,
}

impl Api for Hall {
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
        Box::pin(async {
            let answer =
                self.token.iter().fold(self.api.get(target.as_str()), |it, token| it.token(token)).send().await;
            let text = |name: &str| answer.json()[name].as_str().unwrap().to_owned();
            match answer.status.as_u16() {
                200 => Ok(answer.body),
                status => Err(ApiError { status, code: text("code"), detail: text("detail"), reason: None }),
            }
        })
    }
}

/// A form with the values that a browser would send if nobody changed them.
#[derive(Clone, Debug)]
pub struct Form {
    pub path: String,
    pub is_post: bool,
    pub fields: Vec<(String, String)>,
    pub html: String,
}

impl Form {
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.fields.retain(|(found, _)| found != name);
        self.fields.push((name.to_owned(), value.to_owned()));
        self
    }
}

pub struct Page {
    path: String,
    pub html: String,
}

fn unescaped(text: &str) -> String {
    let signs = [("&#34;", "\""), ("&quot;", "\""), ("&#39;", "'"), ("&#38;", "&"), ("&amp;", "&")];
    signs.iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to))
}

pub fn attribute(tag: &str, name: &str) -> Option<String> {
    let (_, rest) = tag.split('>').next()?.split_once(&format!(" {name}=\""))?;
    rest.split('"').next().map(unescaped)
}

fn fields_in(form: &str) -> Vec<(String, String)> {
    let mut fields = Vec::new();
    for (at, _) in form.match_indices('<') {
        let (tag, rest) = form[at + 1..].split_once('>').unwrap();
        let is_choice = tag.contains("type=\"radio\"") || tag.contains("type=\"checkbox\"");
        let value = match tag.split(' ').next().unwrap() {
            "input" if !is_choice || tag.contains(" checked") => attribute(tag, "value"),
            "textarea" => rest.split('<').next().map(unescaped),
            "select" => {
                let options = Vec::from_iter(rest.split("</select").next().unwrap().split("<option").skip(1));
                attribute(options.iter().find(|it| it.contains(" selected")).unwrap_or(&options[0]), "value")
            }
            _ => None,
        };
        fields.extend(attribute(tag, "name").zip(value));
    }
    fields
}

impl Page {
    pub fn words(&self) -> String {
        words_in(&self.html)
    }

    fn main(&self) -> &str {
        self.html.split_once("<main").unwrap().1.split_once("</main>").unwrap().0
    }

    pub fn forms(&self) -> Vec<Form> {
        let forms = self.main().split("<form").skip(1).map(|it| it.split_once("</form>").unwrap().0);
        let form = |html: &str| Form {
            path: attribute(html, "action").unwrap_or(self.path.clone()),
            is_post: attribute(html, "method").is_some(),
            fields: fields_in(html),
            html: html.to_owned(),
        };
        forms.map(form).collect()
    }

    pub fn form(&self, part: &str) -> Option<Form> {
        self.forms().into_iter().find(|it| it.html.contains(part))
    }

    pub fn links(&self) -> Vec<String> {
        self.main().split("<a").skip(1).filter_map(|it| attribute(it, "href")).collect()
    }

    pub fn link(&self, part: &str) -> Option<String> {
        self.links().into_iter().find(|it| it.contains(part))
    }
}

impl Hall {
    pub async fn new(rules: &Value) -> Self {
        let mut world = World::with_committee(4);
        // A node takes the later of its clock and the ledger's time.
        world.now = 7_000_000_000_000;
        let room = Room::planned_in(world.and_agents(MEMBERS), MEMBERS, rules);
        let api = ApiWorld::over(TestNode::new(room.world.genesis.clone()), |_| ()).await;
        Self { room, api, language: Language::ENGLISH, token: None }
    }

    pub async fn body(&self, member: u32, address: &str, form: Option<&str>) -> (u16, Vec<u8>) {
        if self.api.node.index() != self.room.world.index {
            let World { ledger, tables, index, .. } = self.room.world.again();
            *self.api.node.state.lock().unwrap() = TestNodeState { ledger, tables, index };
        }
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let reader = format!("a{member}");
        let request = BrowserRequest {
            path: &path[1..],
            query,
            reader: Some(&reader),
            signs: true,
            language: self.language,
            form,
        };
        let page = aegis_web::respond(self, request).await.unwrap();
        (page.status, page.body.into())
    }

    async fn respond(&self, member: u32, address: &str, form: Option<&str>) -> Page {
        let (status, body) = self.body(member, address, form).await;
        let html = String::from_utf8(body).unwrap();
        assert_eq!(status, 200, "{address}: {}", words_in(&html));
        Page { path: address.split('?').next().unwrap().to_owned(), html }
    }

    pub async fn page(&self, member: u32, address: &str) -> Page {
        self.respond(member, address, None).await
    }

    pub async fn meeting_page(&self, member: u32, rest: &str) -> Page {
        self.page(member, &format!("/meetings/{}{rest}", self.room.id)).await
    }

    /// Returns the next page, or `None` if the form was signed. The ledger must accept it.
    pub async fn send(&mut self, member: u32, form: &Form) -> Option<Page> {
        let fields = form_urlencoded::Serializer::new(String::new()).extend_pairs(&form.fields).finish();
        if !form.is_post {
            return Some(self.page(member, &format!("{}?{fields}", form.path)).await);
        }
        let world = &mut self.room.world;
        let answer = match SignedForm::parse(form.path.split('?').next().unwrap(), &fields) {
            None => return Some(self.respond(member, &form.path, Some(&fields)).await),
            Some(SignedForm::Proposal(document)) => world.propose_signed(member, &document).map(drop),
            Some(SignedForm::Act { act, .. }) => world.act(agent(member), *act).map(drop),
            Some(SignedForm::Step { proposal, step, .. }) => {
                world.order_by(agent(member), member, Ordered::Step { proposal, step }).map(drop)
            }
        };
        answer.unwrap_or_else(|refusal| {
            let items = world.meeting(self.room.id).items.into_iter();
            let items = Vec::from_iter(items.map(|it| (it.proposal, it.links.original(), world.status(it.proposal))));
            panic!("a{member} was offered {:?}, but: {refusal}; the items are {items:?}", form.fields)
        });
        world.certify_waiting();
        None
    }

    /// Sends a form, and then the one that signs on the page that checks it.
    pub async fn finish(&mut self, member: u32, form: &Form) {
        if let Some(page) = self.send(member, form).await {
            let mut form = page
                .form("name=\"document\"")
                .or(page.form("name=\"signs\""))
                .unwrap_or_else(|| panic!("{}", page.words()));
            let button = form.html.split("<button").find(|it| attribute(it, "name").as_deref() == Some("document"));
            form.fields.extend(button.map(|it| ("document".to_owned(), attribute(it, "value").unwrap())));
            assert!(self.send(member, &form).await.is_none());
        }
    }
}
