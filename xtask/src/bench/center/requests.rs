//! The requests of the staff pages in `web/src/desk` and `web/src/watch`.

use std::time::Duration;

use holdfast_testkit::http::Client;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadTrigger {
    PageLoad,
    Reconnect,
    OpenConversation,
    OpenPicker,
    LoadChanged,
    PollOwnList,
    PollTeamList,
    PollBacklog,
}

impl ReadTrigger {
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PageVersion {
    V0_4,
    /// With the revision of one agent's choices.
    Current(String),
}

impl PageVersion {
    /// Finds the revision without parsing the whole response.
    pub fn detect(staff: &Client, token: &str) -> anyhow::Result<Self> {
        let response = staff.send("GET", "/v1/choices?agents=none", Some(token), None)?;
        anyhow::ensure!(response.status == 200, "GET /v1/choices: {} {}", response.status, response.body);
        let revision = response.body.split('"').skip_while(|part| *part != "revision").nth(2);
        Ok(revision.map_or(Self::V0_4, |revision| Self::Current(revision.to_owned())))
    }

    pub const fn follow_frame(&self, is_watch_page: bool) -> &'static str {
        match self {
            Self::Current(_) if !is_watch_page => r#"{"op":"follow","what":"board","parts":["queues"]}"#,
            Self::Current(_) | Self::V0_4 => r#"{"op":"follow","what":"board"}"#,
        }
    }

    /// The paths that an agent's page gets.
    pub fn paths(&self, trigger: ReadTrigger, agent: &str) -> Vec<String> {
        let mine = "inbox?view=mine&limit=50";
        let waiting = "inbox?view=waiting&limit=50";
        let below_v1 =
            |paths: &[&str]| -> Vec<String> { paths.iter().map(|path| format!("/v1/{path}")).collect() };
        let Self::Current(revision) = self else {
            let workbin = format!("workbins/agent:{agent}?limit=10");
            return match trigger {
                ReadTrigger::PageLoad | ReadTrigger::Reconnect => {
                    below_v1(&["choices", "workbins", workbin.as_str()])
                }
                ReadTrigger::OpenConversation | ReadTrigger::OpenPicker => below_v1(&["choices"]),
                ReadTrigger::LoadChanged | ReadTrigger::PollOwnList => {
                    below_v1(&["workbins", workbin.as_str()])
                }
                ReadTrigger::PollTeamList => below_v1(&[waiting]),
                ReadTrigger::PollBacklog => Vec::new(),
            };
        };
        let choices = format!("choices?agents=none&unless={revision}");
        match trigger {
            ReadTrigger::PageLoad => {
                below_v1(&["choices?agents=none", "colleagues?limit=100", "workbins?agents=none", mine])
            }
            ReadTrigger::Reconnect => below_v1(&[choices.as_str(), mine]),
            ReadTrigger::OpenConversation => below_v1(&[choices.as_str()]),
            ReadTrigger::OpenPicker => below_v1(&["colleagues?limit=100&availability=true"]),
            ReadTrigger::LoadChanged | ReadTrigger::PollOwnList => below_v1(&[mine]),
            ReadTrigger::PollTeamList => below_v1(&[waiting, "inbox?view=unattended&limit=50"]),
            ReadTrigger::PollBacklog => below_v1(&["statistics/backlog?of=channel"]),
        }
    }
}
