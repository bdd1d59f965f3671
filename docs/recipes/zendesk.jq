# Turns the solved and closed tickets of Zendesk's full JSON export into Holdfast's chat history format.
def message($ticket):
  .author_id as $id
  | ([$ticket | .requester, .assignee, .submitter, .collaborator[]? | objects | select(.id == $id)][0]) as $user
  | {
      at: .created_at,
      from: (
        if $id == null or $id < 0 then "system"
        elif $id == ($ticket.requester.id // $ticket.requester_id) or $user.role == "end-user" then "customer"
        else "agent" end),
      author: {id: $id, name: $user.name},
      internal: (.public != true),
      files: [.attachments[]? | {name: (.file_name // "attachment"), mime: .content_type, bytes: .size}]
    }
    + if (.html_body // "") != "" then {html: .html_body} else {text: (.plain_body // .body)} end;

(.tickets // [.])[]
| if .status == null then error("expected tickets of Zendesk's full JSON export") else . end
| select(.status == "solved" or .status == "closed")
| . as $ticket
# The export replaces comments of more than 1 MB with the error MaximumCommentsSizeExceeded.
| ([., .comments, .comments[]? | objects | .error // empty][0]) as $error
| if $error != null then
    {id, error: $error}
  elif (.comments | length) == 0 then
    {id, error: "the export has no comments for it"}
  else
    {
      id,
      customer: (.requester | {name, email, phone, customer: .external_id}),
      subject,
      tags,
      data: ([.custom_fields[]? | {key: "field_\(.id)", value}] | from_entries),
      rating: {good: 5, bad: 1}[.satisfaction_rating.score // ""],
      messages: [.comments[] | message($ticket)]
    }
  end
