//! The permission table. `docs/reference/permissions.md` shows it, and a test keeps the two equal.

/// How far a permission extends. A caller with several roles gets the widest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    No,
    /// The customer of a conversation that the caller holds or is offered.
    Held,
    /// What the caller takes or took part in.
    Own,
    /// The open conversations of the caller's units, and closed ones in which the caller acted.
    Open,
    Unit,
    All,
}

/// A role, as held by an account or by an API key: a column of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RoleColumn {
    Agent,
    /// A human agent, with `privacy.team_reading`.
    TeamAgent,
    Bot,
    Supervisor,
    Admin,
    AgentKey,
    SupervisorKey,
    AdminKey,
}

macro_rules! permissions {
    ($($name:ident [$($reach:ident)+] $text:literal $(| $also:literal)?)+) => {
        /// Something that staff may be permitted to do: a row of the table.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Permission {
            $(#[doc = $text] $name,)+
        }

        impl Permission {
            /// The rows of the manual's table. A permission may have two.
            pub const ALL: &[(Self, &str)] = &[$((Self::$name, $text), $((Self::$name, $also),)?)+];

            pub(super) const fn reach(self, column: RoleColumn) -> Reach {
                let row: [Reach; 8] = match self {
                    $(Self::$name => [$(Reach::$reach),+],)+
                };
                row[column as usize]
            }
        }
    };
}

// Accounts: agent, agent with team reading, bot, supervisor, admin. Keys: agent, supervisor, admin.
permissions! {
    ReadConversation [Own  Unit Own  Unit No    Open Unit No  ] "Read a conversation and its files"
    ReadRestricted   [No   No   No   Unit No    No   Unit No  ] "Read messages to supervisors"
    ReadHistory      [Held Held No   Unit No    No   Unit No  ] "Read a customer's other conversations"
    ListRecords      [Own  Unit No   Unit No    No   Unit No  ] "List and search records"
    OpenWorkbins     [Own  Unit No   Unit No    Own  Unit No  ] "Open workbins and threads"
    FollowUp         [Unit Unit No   Unit No    No   Unit No  ] "List, read and resolve follow-ups"
    SeeAgents        [Own  Own  Own  Unit Own   No   Unit No  ] "See agents' work on the board and in routing"
    Connect          [Own  Own  Own  Own  Own   Own  Own  Own ] "Open the socket and respond to offers"
    Create           [Unit Unit Unit Unit Unit  Unit Unit Unit] "Create a web chat"
    Write            [Own  Own  Own  Unit No    Unit Unit No  ] "Change a conversation, or start one on a channel"
                                                               | "Forward from a conversation that the caller may change"
    Invite           [Own  Own  No   Unit No    Unit Unit No  ] "Invite a customer into a conversation"
    JoinAsAgent      [Own  Own  No   No   No    No   No   No  ] "Join as an agent"
    Monitor          [No   No   No   Unit No    No   No   No  ] "Join as a supervisor, and follow agents"
    Block            [Own  Own  Own  Unit No    No   Unit No  ] "Block a customer"
    DeleteOldFiles   [No   No   No   Unit No    No   Unit No  ] "Delete a file of a stopped conversation"
    Redact           [No   No   No   Unit Unit  No   Unit Unit] "Redact a text"
    ReplayWebhook    [No   No   No   No   Unit  No   No   Unit] "Replay a webhook"
    FindContacts     [Unit Unit No   Unit No    Unit Unit No  ] "Find and create contacts: names and identifiers"
    UseContact       [Held Held No   Unit No    No   Unit No  ] "Read, change and link a contact"
    DeleteNote       [Own  Own  No   Unit No    No   Unit No  ] "Delete a contact note"
    AddItems         [No   No   No   No   No    Unit Unit No  ] "Add an item to a contact"
    ReadReports      [Own  Own  Own  Unit No    No   Unit No  ] "Read reports"
    ExportReports    [No   No   No   Unit No    No   Unit No  ] "Export datasets"
    SetAgentState    [No   No   No   Unit No    No   Unit No  ] "Set another agent's state"
    ReportWork       [No   No   No   No   No    Unit Unit Unit] "Report external work"
    SeeChannels      [Unit Unit Unit Unit All   Unit Unit All ] "See the status of channels"
    EditResponses    [No   No   No   Unit All   No   Unit All ] "Edit standard responses and articles"
    CreateTags       [No   No   No   Unit All   No   Unit All ] "Create a tag"
    Administer       [No   No   No   No   All   No   No   All ] "Use the admin API and the ops listener"
    UseAssist        [Own  Unit Own  Unit No    Open Unit No  ] "Use agent assist in a conversation"
    ReadInternal     [Unit Unit No   Unit All   Unit Unit All ] "Read internal articles"
    ExportRecords    [Own  Own  No   Unit No    No   Unit No  ] "Export records"
    ListInbox        [Unit Unit No   Unit No    No   Unit No  ] "List and count the team inbox"
    RunActions       [Own  Own  No   Unit No    No   No   No  ] "Run and approve actions"
    ReviewEmail      [No   No   No   Unit No    No   Unit No  ] "See who sent an email in review, and release it"
}
