//! Formats notices for the incoming webhooks of chat services.
//!
//! Text that users wrote is always sent as plain text. It cannot mention anybody, add links or change the formatting.
//! It is put into a code block, or into a card element without markup. Only the link to the page of the proposal or approval works as a link.

use aegis_client::others::{read_within, reason_of, refusal, retry_after};
use aegis_words::words;
use reqwest::{Client, Url};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::notice::Notice;
use crate::outbound::{self, DeliveryError, OutboundError};

/// The most bytes that are read of a response.
const ANSWER_BYTES_MAX: usize = 64 << 10;
/// The most characters that Discord accepts in a message.
const DISCORD_CHARS_MAX: usize = 2_000;
/// The most characters for the other chat services. Slack splits a longer message, and Google Chat refuses one.
const CHARS_MAX: usize = 4_000;
/// Discord's flag that turns off link previews in a message.
const SUPPRESS_EMBEDS: u32 = 1 << 2;

words! {
    /// A chat service, which determines the format of messages to its incoming webhook.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    pub(crate) enum ChatKind {
        Slack = "Slack",
        /// Microsoft Teams, through a workflow.
        Teams = "Microsoft Teams",
        Discord = "Discord",
        GoogleChat = "Google Chat",
        Mattermost = "Mattermost",
    }
}

/// The domains of the hosted chat services. Any other domain is assumed to be a self-hosted Mattermost.
const DOMAINS: [(&str, ChatKind); 10] = [
    ("hooks.slack.com", ChatKind::Slack),
    ("hooks.slack-gov.com", ChatKind::Slack),
    ("logic.azure.com", ChatKind::Teams),
    ("api.powerplatform.com", ChatKind::Teams),
    ("powerautomate.com", ChatKind::Teams),
    ("flow.microsoft.com", ChatKind::Teams),
    ("webhook.office.com", ChatKind::Teams),
    ("discord.com", ChatKind::Discord),
    ("discordapp.com", ChatKind::Discord),
    ("chat.googleapis.com", ChatKind::GoogleChat),
];

impl ChatKind {
    /// Recognises the chat service by the webhook's URL.
    pub(crate) fn of(url: &Url) -> Self {
        let host = url.host_str().unwrap_or_default();
        let is_in = |domain: &str| {
            let before = host.strip_suffix(domain);
            before.is_some_and(|before| before.is_empty() || before.ends_with('.'))
        };
        let known = DOMAINS.iter().find(|(domain, _)| is_in(domain));
        known.map_or(Self::Mattermost, |(_, kind)| *kind)
    }

    /// Builds the request body for a notice.
    fn body(self, notice: &Notice) -> Value {
        let link = notice.link.as_deref();
        match self {
            Self::Slack => {
                let link = link.map_or_else(String::new, |link| format!("<{}>", escaped(link)));
                let text = within(CHARS_MAX, notice, |text| in_code_block(&escaped(text)) + &link);
                json!({"text": text, "unfurl_links": false})
            }
            Self::GoogleChat | Self::Mattermost => {
                let link = link.unwrap_or_default();
                json!({"text": within(CHARS_MAX, notice, |text| in_code_block(&without_angles(text)) + link)})
            }
            Self::Discord => json!({
                "content": within(DISCORD_CHARS_MAX, notice, |text| in_code_block(text) + link.unwrap_or_default()),
                "allowed_mentions": {"parse": []},
                "flags": SUPPRESS_EMBEDS,
            }),
            Self::Teams => {
                let actions = link.map(|link| json!({"type": "Action.OpenUrl", "title": "Show details", "url": link}));
                let card = json!({
                    "type": "AdaptiveCard",
                    "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
                    "version": "1.2",
                    "msteams": {"width": "Full"},
                    "body": notice.text(CHARS_MAX).lines().map(card_line).collect::<Vec<_>>(),
                    "actions": Vec::from_iter(actions),
                });
                json!({
                    "type": "message",
                    "attachments": [{
                        "contentType": "application/vnd.microsoft.card.adaptive",
                        "content": card,
                    }],
                })
            }
        }
    }
}

/// Shortens a notice until it has at most `chars_max` UTF-16 code units in the form in which it is sent.
fn within(chars_max: usize, notice: &Notice, formatted: impl Fn(&str) -> String) -> String {
    let mut room = chars_max;
    loop {
        let message = formatted(&notice.text(room));
        let chars = message.encode_utf16().count();
        if chars <= chars_max || room == 0 {
            return message;
        }
        room = room * chars_max / chars;
    }
}

/// Puts a text into a code block, which the text itself cannot close.
fn in_code_block(text: &str) -> String {
    format!("```\n{}\n```\n", text.trim_end().replace("```", "'''"))
}

/// Escapes Slack's three control characters, as its documentation requires.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// Disables the syntax `<...>`, with which Mattermost and Google Chat make links and mentions, even in code blocks.
/// Neither has an escape character, so `<` is replaced by the full-width character that looks like it.
fn without_angles(text: &str) -> String {
    let lines = text.lines().map(|line| match line.rsplit_once('>') {
        Some((before, after)) => format!("{}>{after}", before.replace('<', "\u{ff1c}")),
        None => line.to_owned(),
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Builds one line of an Adaptive Card. It is a text run because text blocks would interpret markup.
fn card_line(line: &str) -> Value {
    let text = line.trim_start_matches(' ');
    // Cards drop leading spaces and empty lines, so non-breaking spaces take their place.
    let indent = "\u{a0}".repeat((line.len() - text.len()).max(usize::from(text.is_empty())));
    json!({
        "type": "RichTextBlock",
        "spacing": "None",
        "inlines": [{"type": "TextRun", "fontType": "Monospace", "text": indent + text}],
    })
}

/// The incoming webhook of a chat.
pub(crate) struct Chat {
    pub(crate) url: Url,
    pub(crate) kind: ChatKind,
    http: Client,
}

impl Chat {
    pub(crate) fn new(url: &Url, kind: Option<ChatKind>, private: bool) -> Result<Self, OutboundError> {
        let (mut url, recognised) = (url.clone(), ChatKind::of(url));
        let mut kind = kind.unwrap_or(recognised);
        // Discord takes Slack's format at this address, but that format cannot turn off mentions.
        if let (ChatKind::Discord, Some(path)) = (recognised, url.path().strip_suffix("/slack").map(str::to_owned)) {
            url.set_path(&path);
            kind = recognised;
        }
        Ok(Self { http: outbound::client(&url, private)?, url, kind })
    }

    /// Sends a notice, and returns the chat service's answer.
    pub(crate) async fn send(&self, notice: &Notice) -> Result<String, DeliveryError> {
        let body = self.kind.body(notice);
        let sent = self.http.post(self.url.clone()).json(&body).send().await;
        // The URL is a secret, so error messages leave it out.
        let response = sent.map_err(|error| DeliveryError::because(reason_of(&error)))?;
        let (status, retry_after) = (response.status(), retry_after(response.headers()));
        let answer = read_within(response, ANSWER_BYTES_MAX).await.ok().flatten().unwrap_or_default();
        let reply = refusal(status, &answer);
        if status.is_success() {
            Ok(reply)
        } else {
            Err(DeliveryError { retry_after, ..DeliveryError::because(format!("the chat answers {reply}")) })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOSTILE: &str = "  <!channel> <users/all> <http://evil|click> ``` @here **b** [l](http://evil) a && b";

    fn notice(text: &str) -> Notice {
        Notice::new("Subject", text, "aegis approval approve prop_7").linked("https://a.org/?a&b".to_owned())
    }

    #[test]
    fn the_chat_service_is_recognised_by_its_url() {
        for (url, kind) in [
            ("https://hooks.slack.com/services/T/B/x", ChatKind::Slack),
            ("https://prod-1.westus.logic.azure.com:443/workflows/1/x", ChatKind::Teams),
            ("https://default5c.61.environment.api.powerplatform.com/powerautomate/x", ChatKind::Teams),
            ("https://discord.com/api/webhooks/1/x", ChatKind::Discord),
            ("https://chat.googleapis.com/v1/spaces/A/messages?key=x", ChatKind::GoogleChat),
            ("https://chat.example.org/hooks/x", ChatKind::Mattermost),
            ("https://notdiscord.com/hooks/x", ChatKind::Mattermost),
        ] {
            assert_eq!(ChatKind::of(&url.parse().unwrap()), kind, "{url}");
        }
    }

    #[test]
    fn text_from_users_is_never_interpreted_by_a_chat() {
        let body = |kind: ChatKind| kind.body(&notice(HOSTILE));
        assert_eq!(
            body(ChatKind::Slack)["text"],
            "```\n  &lt;!channel&gt; &lt;users/all&gt; &lt;http://evil|click&gt; ''' @here **b** \
             [l](http://evil) a &amp;&amp; b\n\naegis approval approve prop_7\n```\n\
             <https://a.org/?a&amp;b>"
        );
        for kind in [ChatKind::GoogleChat, ChatKind::Mattermost] {
            assert_eq!(
                body(kind)["text"],
                "```\n  \u{ff1c}!channel> \u{ff1c}users/all> \u{ff1c}http://evil|click> ''' @here \
                 **b** [l](http://evil) a && b\n\naegis approval approve prop_7\n```\n\
                 https://a.org/?a&b"
            );
        }
        let discord = body(ChatKind::Discord);
        assert_eq!(discord["allowed_mentions"], json!({"parse": []}));
        let content = discord["content"].as_str().unwrap();
        assert_eq!(content.matches("```").count(), 2, "{content}");

        let teams = body(ChatKind::Teams);
        let card = &teams["attachments"][0]["content"];
        let lines = card["body"].as_array().unwrap();
        assert!(lines.iter().all(|line| line["type"] == "RichTextBlock"));
        assert_eq!(lines[0]["inlines"][0]["text"], HOSTILE.replacen("  ", "\u{a0}\u{a0}", 1));
        assert_eq!(lines[1]["inlines"][0]["text"], "\u{a0}");
        assert_eq!(card["actions"][0]["url"], "https://a.org/?a&b");
    }

    #[test]
    fn only_angle_brackets_that_could_begin_a_link_are_replaced() {
        let command = "sort < names > sorted\ncat <<END";
        assert_eq!(without_angles(command), "sort \u{ff1c} names > sorted\ncat <<END");
    }

    #[test]
    fn discord_gets_its_own_format_at_its_address_for_slack() {
        // An error means that another test has already installed the provider.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        let url = "https://discord.com/api/webhooks/1/x/slack?thread_id=2".parse().unwrap();
        for kind in [None, Some(ChatKind::Slack)] {
            let chat = Chat::new(&url, kind, false).unwrap();
            assert_eq!(
                (chat.kind, chat.url.as_str()),
                (ChatKind::Discord, "https://discord.com/api/webhooks/1/x?thread_id=2")
            );
        }
    }

    #[test]
    fn a_message_keeps_the_limit_of_its_service_and_its_commands() {
        for line in
            ["wide \u{1f600} words\n", "a && b <c> ", &("&".repeat(400) + "\n"), &("\u{5c71}".repeat(99) + "\n")]
        {
            for (kind, field, chars_max) in [
                (ChatKind::Discord, "content", 2_000),
                (ChatKind::Slack, "text", 4_000),
                (ChatKind::GoogleChat, "text", 4_000),
                (ChatKind::Mattermost, "text", 4_000),
                (ChatKind::Teams, "type", 7),
            ] {
                let body = kind.body(&notice(&line.repeat(2_000)));
                assert!(body.to_string().contains("approve prop_7") && body.to_string().len() < 28_000, "{body}");
                assert!(body[field].as_str().unwrap().encode_utf16().count() <= chars_max, "{body}");
            }
        }
    }
}
