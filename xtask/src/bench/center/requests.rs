//! The requests of the staff pages in `web/src/desk` and `web/src/watch`.

use std::time::Duration;

use holdfast_testkit::http::Client;

/// Something that makes a page read from the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    PageLoad,
    Reconnect,
    OpenConversation,
    OpenPicker,
    LoadChanged,
    PollOwnList,
    PollTeamList,
    PollBacklog,
}

impl Occasion {
    pub const fn interval(self) -> Option<Duration> {
        match self {
            Self::PollOwnList | Self::PollBacklog => Some(Duration::from_secs(30)),
            Self::PollTeamList => Some(Duration::from_secs(5)),
            Self::PageLoad
            | Self::Reconnect
            | Self::OpenConversation
            | Self::OpenPicker
            | Self::LoadChanged => None,
        }
    }
}

/// The pages that a server has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pages {
    /// Those of 0.4.0.
    Earlier,
    /// With the revision of one agent's choices.
    Current(String),
}

impl Pages {
    /// Finds the revision without parsing the whole response.
    pub fn load(staff: &Client, token: &str) -> anyhow::Result<Self> {
        let response = staff.send("GET", "/v1/choices?agents=none", (Some(token), None))?;
        anyhow::ensure!(response.status == 200, "GET /v1/choices: {} {}", response.status, response.body);
        let revision = response.body.split('"').skip_while(|part| *part != "revision").nth(2);
        Ok(revision.map_or(Self::Earlier, |revision| Self::Current(revision.to_owned())))
    }

    /// The frame that follows the board.
    pub const fn follow(&self, is_watch_page: bool) -> &'static str {
        match self {
            Self::Current(_) if !is_watch_page => r#"{"op":"follow","what":"board","parts":["queues"]}"#,
            Self::Current(_) | Self::Earlier => r#"{"op":"follow","what":"board"}"#,
        }
    }

    /// The paths that an agent's page gets.
    pub fn paths(&self, occasion: Occasion, agent: &str) -> Vec<String> {
        let mine = "inbox?view=mine&limit=50";
        let waiting = "inbox?view=waiting&limit=50";
        let below_v1 =
            |paths: &[&str]| -> Vec<String> { paths.iter().map(|path| format!("/v1/{path}")).collect() };
        let Self::Current(revision) = self else {
            let workbin = format!("workbins/agent:{agent}?limit=10");
            return match occasion {
                Occasion::PageLoad | Occasion::Reconnect => {
                    below_v1(&["choices", "workbins", workbin.as_str()])
                }
                Occasion::OpenConversation | Occasion::OpenPicker => below_v1(&["choices"]),
                Occasion::LoadChanged | Occasion::PollOwnList => below_v1(&["workbins", workbin.as_str()]),
                Occasion::PollTeamList => below_v1(&[waiting]),
                Occasion::PollBacklog => Vec::new(),
            };
        };
        let choices = format!("choices?agents=none&unless={revision}");
        match occasion {
            Occasion::PageLoad => {
                below_v1(&["choices?agents=none", "colleagues?limit=100", "workbins?agents=none", mine])
            }
            Occasion::Reconnect => below_v1(&[choices.as_str(), mine]),
            Occasion::OpenConversation => below_v1(&[choices.as_str()]),
            Occasion::OpenPicker => below_v1(&["colleagues?limit=100&availability=true"]),
            Occasion::LoadChanged | Occasion::PollOwnList => below_v1(&[mine]),
            Occasion::PollTeamList => below_v1(&[waiting, "inbox?view=unattended&limit=50"]),
            Occasion::PollBacklog => below_v1(&["statistics/backlog?of=channel"]),
        }
    }
}
