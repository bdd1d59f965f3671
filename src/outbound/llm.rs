//! A language model as a bot, behind any API like OpenAI's. It is told its part, the last messages and the userdata that the configuration
//! names, and nothing else; it has no tools.

use serde_json::{Value, json};

use super::{Shared, bearer};
use crate::center::flow::outside::Llm;
use crate::session::input::BotAct;
use crate::session::outside::{Said, Turn};
use crate::shard::api::outside::{Answer, Request};
use crate::words::Role;
use crate::words::typed::fold;

/// What ends its part, by the word that it says.
const ENDS: [(&str, &str); 2] = [("[agent]", "agent"), ("[solved]", "solved")];
/// How it learns that.
const RULE: &str = "You talk with a customer in a chat. Answer in the customer's language, in a few sentences without markup. If you cannot \
    help, or the customer wants a person, answer with [agent] alone. If the customer says that all is answered, say goodbye and end with [solved].";

impl Shared {
    /// Lets the model answer.
    pub(super) async fn llm(
        &self,
        request: &Request,
        (turn, said): (&Turn, &Said),
        llm: &Llm,
    ) -> Option<Answer> {
        let own = turn.transcript.iter().filter(|said| said.party == turn.party).count();
        let text = spaced(&said.text);
        if llm.words.iter().any(|word| text.contains(&spaced(word))) || own >= llm.turns as usize {
            return Some(Answer::Turn(Vec::new(), Some("agent".to_owned())));
        }
        let url = format!("{}/chat/completions", turn.bot.url.trim_end_matches('/'));
        let answer = self.speak(&url, bearer(&llm.key), &body(turn, said, llm), request.within).await?;
        answer.pointer("/choices/0/message/content")?.as_str().map(said_by_model)
    }
}

/// The words of a text with one space around each, so that whole words are found.
fn spaced(text: &str) -> String {
    let text = fold(text);
    let words: Vec<_> = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    format!(" {} ", words.join(" "))
}

fn body(turn: &Turn, last: &Said, llm: &Llm) -> Value {
    let mut about = format!("{}\n\n{RULE}", llm.prompt);
    for (key, value) in turn.data.iter().filter(|(key, _)| llm.show.contains(key)) {
        about.push_str(&format!("\n{key}: {value}"));
    }
    let said = turn.transcript.iter().filter(|said| said.seq <= last.seq).map(|said| {
        let role = if said.role == Role::Customer { "user" } else { "assistant" };
        json!({ "role": role, "content": said.text })
    });
    let messages: Vec<Value> =
        [json!({ "role": "system", "content": about })].into_iter().chain(said).collect();
    json!({ "model": llm.model, "messages": messages })
}

fn said_by_model(text: &str) -> Answer {
    let end = ENDS.iter().find(|(word, _)| text.contains(word));
    let text = ENDS.iter().fold(text.to_owned(), |text, (word, _)| text.replace(word, ""));
    let acts = if text.trim().is_empty() { Vec::new() } else { vec![BotAct::Say(text.trim().to_owned())] };
    Answer::Turn(acts, end.map(|(_, result)| (*result).to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_model_ends_its_part_by_a_word_that_nobody_reads() {
        assert_eq!(said_by_model("[agent]"), Answer::Turn(Vec::new(), Some("agent".into())));
        let goodbye = Answer::Turn(vec![BotAct::Say("Goodbye!".into())], Some("solved".into()));
        assert_eq!(said_by_model("Goodbye! [solved]"), goodbye);
    }
}
