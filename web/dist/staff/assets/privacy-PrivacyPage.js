import{Br as $,Fr as e,Ir as n,It as r,Jn as i,Lr as a,Pr as o,U,Vn as p,Xr as l,at as u,b,br as f,c,ct as m,dr as h,dt as g,ei as _,ft as v,hr as ee,it as y,lr as te,lt,mt as re,ot,qn as ae,qr as oe,ti as d,vt as S,x,yn as C,yt as D}from"./shared.js";import{L as se,f as ce,r as T,ut as E,w}from"./words.js";import{t as le}from"./PagePane.js";import{rt}from"./channels.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as de}from"./Link.js";var M=e({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people: anyone could have typed the address of an unverified one. A forward names its recipient, but holds this customer's data.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.forward":`Forward of this customer's conversation, or an answer to it`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.forwardExcluded":`You have excluded a forward. The customer's data in it stays stored and searchable.`,"erasure.mailboxes":`The original emails of these conversations are also deleted from the mailbox: {names}`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`},{de:()=>o(()=>import(`./privacy-de.js`),[],import.meta.url)})
,et={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`}
;function N(e){let t=e.code&&et[e.code]
;return t?M(t):ot(e)}
var P=(...e)=>({"Idempotency-Key":oe(ee,e)})
;function F(e,t){_(()=>{let n=t?setTimeout(()=>void e.load(),1e3):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(a.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&C(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:t,children:n}){return C(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:C(`table`,{class:`admin-table`,children:[C(`thead`,{children:C(`tr`,{children:t.map(e=>C(`th`,{scope:`col`,children:e},e))})}),C(`tbody`,{children:n})]})})}
var B=({session:e,children:t})=>C(`a`,{href:U({view:`all`,open:e}),children:t})
;function V({of:{session:e,contact_id:t,service:n}}){let r=e??t
,i=C(`span`,{title:r,children:r&&!se.value?`…${r.slice(-8)}`:r??n})
;return C(d,{children:[M(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?C(B,{session:e,children:i}):i]})}
var H=({value:e,onInput:t})=>C(D,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,s=[`contact`,`session`]
,tt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(e){let{contact:t,session:n,service:r}=x.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var G=(e={})=>b({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await p(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:e}){let t=W(e)
,n=l(null)
,r=l(!0)
;return _(()=>{r.current||n.current?.querySelector(`input.field, button`)?.focus(),r.current=!1
},[t===null]),C(`div`,{ref:n,children:t?C(nt,{subject:t}):C(it,{kinds:e})})}
function nt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=u(()=>K(t),t).data.value?.[0]
;return C(`div`,{class:`privacy-subject`,children:[C(`div`,{class:`grow`,children:[n&&C(`p`,{children:[C(`b`,{dir:`auto`,children:k(n)}),` `,A(n)]}),C(`p`,{children:C(V,{of:e})})]}),C(S,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function ue({id:e}){let t=u(()=>K(e),e).data.value?.[0]
;return C(S,{small:!0,onClick:()=>G({contact:e}),children:[C(`bdi`,{children:t?k(t):e}),` `,t&&C(`span`,{class:`soft`,children:A(t)})]})}
function it({kinds:e}){let t=$(`contact`)
,n=$(``)
,r=$(``)
,{data:i,problem:a}=u(()=>K(n.value),n.value)
,o=e=>{let i=String(new FormData(e).get(`subject`)).trim()
;r.value=t.value===`session`&&!tt.test(i)?M(`find.notAnId`):``,t.value===`contact`?n.value=i:r.value||G({[t.value]:i})
}
,U=t.value===`contact`?i.value:null
;return C(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),o(e.currentTarget)
},children:[C(`div`,{class:`admin-toolbar`,children:[C(D,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),C(`div`,{class:`grow`,children:C(D,{label:M(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:r.value})}),C(S,{type:`submit`,children:M(t.value===`contact`?`find.search`:`find.select`)})]}),C(R,{problem:a.value}),C(`p`,{class:`soft`,role:`status`,children:U&&M(`find.count`,{count:U.length})}),U?.map(e=>C(S,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[C(`b`,{dir:`auto`,children:k(e)}),` `,C(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),U&&C(at,{query:n.value})]})}
function at({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,n=u(async()=>ae.peek()?p(`GET /v1/records`,{query:{q:t,limit:20}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return C(d,{children:[n.length>0&&C(`p`,{class:`soft`,children:M(`find.conversations`)}),n.map(({session:e,contact:t,service:n,started:r})=>C(S,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[C(`b`,{dir:`auto`,children:t.name??M(`kind.session`)}),` `,C(`span`,{class:`soft cut`,children:[I(r),` · `,T({section:`service`,name:n})]})]},e)),C(`p`,{class:`soft`,children:[M(`find.noContact`),` `,C(`a`,{href:U({view:`all`,q:t}),children:M(`find.history`)})]})]})}
function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:6e4}
,n=u(()=>p(`POST /v1/admin/erasures`,t),``)
,r=$(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,excludesForward:n.data.value?.conversations.some(e=>e.forward&&r.value.has(e.session)),toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var ie=({forward:e,verified:t,open:n,held:r})=>[M(e?`preview.forward`:t?`preview.verified`:`preview.unverified`),n&&M(`preview.open`),r&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return C(R,{problem:e.problem.value});if(!r)return C(`p`,{class:`soft`,children:M(`loading`)});let i=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!w.value).map(e=>M(e))
;return C(d,{children:[r.contacts.length>1&&C(`p`,{children:M(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&C(O,{kind:`warning`,children:M(`preview.duplicates`)}),r.duplicates?.map(e=>C(`div`,{children:C(ue,{id:e})},e)),C(`p`,{class:`soft`,children:M(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&C(z,{label:M(`preview.title`),columns:i,children:r.conversations.map(e=>{let{session:r,started:i,service:a,unit:o}=e
;return C(`tr`,{"data-session":r,children:[C(`td`,{children:C(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(i)}),checked:!t.value.has(r),onChange:()=>n(r)})}),C(`td`,{children:C(B,{session:r,children:I(i)})}),C(`td`,{dir:`auto`,children:[...new Set(e.supplied?.map(rt))].join(`, `)}),C(`td`,{children:T({section:`service`,name:a})}),!w.value&&C(`td`,{children:T({section:`unit`,name:o})}),C(`td`,{children:ie(e)})]},r)})})]})}
async function st(e){let t={Authorization:`Bearer ${i.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(M(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,a=await fetch(new URL(`v1/admin/access-exports`,te),r).catch(n)
;if(!a.ok)throw new h(a.status,await a.json().catch(()=>null));c(await a.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function ct({subject:e}){let t=J(e)
,n=$(!1)
,{busy:i,error:a,run:o}=y(N)
;return C(d,{children:[C(Y,{preview:t}),t.resource.data.value&&C(d,{children:[C(`label`,{class:`row`,children:[C(`input`,{type:`checkbox`,checked:n.value,onChange:()=>n.value=!n.value}),M(`export.internal`)]}),C(`div`,{class:`row`,children:[C(S,{primary:!0,icon:r,"aria-disabled":i.value,onClick:()=>void o(()=>st({...e,exclude:t.exclude,internal:n.value})),children:M(`export.go`)}),C(`span`,{class:`soft`,role:`status`,children:i.value&&M(`export.running`)})]}),C(g,{text:a.value})]})]})}
function ne({signed:e,onClose:t}){let n=(function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))})(e.certificate)
;return C(re,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:t,children:C(`form`,{children:[C(`h2`,{children:M(`certificate.title`)}),C(`dl`,{children:function(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:U}=e
,p=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,p.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,U&&L(U)]].filter(([,e])=>e)}(n).map(([e,t])=>C(`div`,{children:[C(`dt`,{class:`soft`,children:M(e)}),C(`dd`,{children:t})]},e))}),C(`h3`,{children:M(`certificate.remains`)}),C(`ul`,{class:`admin-words`,children:n.remains.map(e=>C(`li`,{lang:m(e),children:lt(e).replace(`in search_pending`,`above`)},e))}),C(`p`,{class:`soft`,children:M(`certificate.proof`)}),C(`div`,{class:`row wrap actions`,children:[C(S,{onClick:t,children:f(`form.close`)}),C(S,{icon:r,onClick:()=>c(JSON.stringify(e,null,2),`erasure-${n.request}.json`),children:M(`certificate.download`)}),C(S,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var ut=async()=>c((await p(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function dt(){let e=$([])
,t=e.value.at(-1)??``
,n=u(()=>p(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:i,cursor:a}=n.data.value??{}
;F(n,i?.some(({status:e})=>e!==`complete`)??!1);
let{error:o,run:U}=y(N)
,l=$(null)
,b=async e=>{l.value=await p(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,f=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return C(d,{children:[C(`div`,{class:`row privacy-heading`,children:[C(`h2`,{class:`grow`,children:M(`erasure.requests`)}),C(S,{small:!0,icon:r,onClick:()=>void U(ut),children:M(`erasure.key`)})]}),l.value&&C(ne,{signed:l.value,onClose:()=>l.value=null}),C(R,{problem:n.problem.value}),C(g,{text:o.value}),i?.length===0&&C(`p`,{class:`soft`,children:M(`erasure.none`)}),!!i?.length&&C(z,{label:M(`erasure.requests`),columns:f,children:i.map(e=>C(`tr`,{children:[C(`td`,{dir:`auto`,children:e.reference}),C(`td`,{children:C(V,{of:e})}),C(`td`,{children:[I(e.requested_at),C(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),C(`td`,{children:C(en,{erasure:e})}),C(`td`,{children:e.certificates>0&&C(S,{small:!0,onClick:()=>void U(()=>b(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(t||a)&&C(`div`,{class:`row`,children:[C(S,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:M(`erasure.newer`)}),C(S,{small:!0,disabled:!a,onClick:()=>e.value=[...e.value,a??``],children:M(`erasure.older`)})]})]})}
function en({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:i,last_error:a}}){let o=[M(`erasure.progress`,{erased:t,count:n}),r>0&&M(`erasure.heldCount`,{count:r}),i&&M(`erasure.contactHeld`)]
;return C(d,{children:[C(`b`,{role:`status`,children:M(`erasure.${e}`)}),C(`p`,{class:`soft small-text`,children:o.filter(Boolean).join(`, `)}),a&&C(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:a})})]})}
function tn({subject:e,onAccepted:t}){let n=J(e)
,r=$(!1)
,{value:i}=n.resource.data
,a=i?.contact_held||i?.conversations.some(({held:e})=>e)
,o=i?.mailboxes?.map(e=>T({section:`channel`,name:e})).join(`, `)
;return C(d,{children:[C(Y,{preview:n}),n.excludesForward&&C(O,{kind:`warning`,children:M(`erasure.forwardExcluded`)}),o&&C(`p`,{children:M(`erasure.mailboxes`,{names:o})}),a&&C(O,{kind:`warning`,children:M(`erasure.held`)}),i&&C(`div`,{children:C(S,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>r.value=!0,children:M(`erasure.start`)})}),r.value&&C(nn,{subject:e,preview:n,onAccepted:t,onClose:()=>r.value=!1})]})}
function nn({subject:e,preview:{resource:t,exclude:n,count:r},onAccepted:i,onClose:a}){let[o,U]=[$(``),$(``)]
,{busy:l,error:u,run:b}=y(N)
,f=P(o.value,r)
,c=async()=>{let a={...e,exclude:n,reference:o.value.trim(),confirmed_count:r}
;await p(`POST /v1/admin/erasures`,{header:f,body:a,timeoutMs:6e4}).catch(e=>{throw e instanceof h&&e.code===`erasure_changed`&&t.load(),e}),i()
}
;return C(v,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:l.value||U.value.trim()!==String(r),error:u.value,onSubmit:()=>void b(c),onClose:a,children:[C(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:r})}),`session`in e&&C(`p`,{children:M(`erasure.oneSubject`)}),C(H,{value:o.value,onInput:e=>o.value=e}),C(D,{label:M(`erasure.type`,{count:String(r)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>U.value=e.value})]})}
var X=[...s,`service`]
;function rn({subject:e,onPlaced:t}){let n=$(``)
,{busy:r,error:i,run:a}=y(N)
,o=P(n.value)
,U=async()=>{let r={...e,reference:n.value.trim()}
;t((await p(`POST /v1/admin/holds`,{header:o,body:r})).already_erasing)
}
;return C(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),a(U)
},children:[C(`div`,{class:`admin-toolbar`,children:[C(`div`,{class:`grow`,children:C(H,{value:n.value,onInput:e=>n.value=e})}),C(S,{type:`submit`,primary:!0,disabled:r.value,children:M(`holds.place`)})]}),C(g,{text:i.value})]})}
function an({hold:{id:e,reference:t},onClose:r}){let{busy:i,error:a,run:o}=y(N)
,U=async()=>{await p(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof h&&e.status===404))throw e}),r()
}
;return C(v,{title:M(`holds.releaseTitle`,{reference:n(t)}),action:M(`holds.releaseGo`),disabled:i.value,error:a.value,onSubmit:()=>void o(U),onClose:r,children:C(`p`,{children:M(`holds.releaseHint`)})})}
function on({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function sn({rules:e}){return e.length===0?C(`p`,{children:M(`retention.none`)}):C(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>C(`tr`,{children:[C(`td`,{children:M(`retention.${e}`,{service:T({section:`service`,name:t})})}),C(`td`,{children:n?L(n):M(`retention.forever`)}),C(`td`,{children:r&&C(`b`,{children:M(`retention.from`,{keep:L(r.keep),time:I(r.effective_at)})})})]},`${e} ${t}`))})}
function cn({now:e,onConfirm:t}){return C(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[C(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),C(`div`,{class:`admin-toolbar`,children:[C(D,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),C(S,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Z={erasure:function(){let e=W(s)
,t=$(0)
;return C(d,{children:[C(`h2`,{children:M(`erasure.title`)}),C(`p`,{class:`soft`,children:M(`erasure.intro`)}),C(q,{kinds:s}),e&&C(tn,{subject:e,onAccepted:()=>{t.value+=1,G()
}},JSON.stringify(e)),C(dt,{},t.value)]})},export:function(){let e=W(s)
;return C(d,{children:[C(`h2`,{children:M(`export.title`)}),C(`p`,{class:`soft`,children:M(`export.intro`)}),C(q,{kinds:s}),e&&C(ct,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,t=u(()=>p(`GET /v1/admin/holds`,{}),``)
,n=$([])
,r=$(null)
,i=e=>{n.value=e,G(),t.load()
}
,a=t.data.value?.holds
,o=$(``)
,U=o.value.trim().toLowerCase()
,l=(a??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(U)))
;return C(d,{children:[C(`h2`,{children:M(`holds.title`)}),C(`p`,{class:`soft`,children:M(`holds.intro`)}),C(q,{kinds:X}),e&&C(rn,{subject:e,onPlaced:i},JSON.stringify(e)),n.value.length>0&&C(O,{kind:`error`,children:M(`holds.tooLate`,{ids:n.value.join(`, `)})}),C(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),C(R,{problem:t.problem.value}),a?.length===0&&C(`p`,{class:`soft`,children:M(`holds.none`)}),a&&(a.length>200||o.value)&&C(D,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(l.length,200),total:a.length}),value:o.value,onInput:({currentTarget:e})=>o.value=e.value}),l.length>0&&C(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:l.slice(0,200).map(e=>C(`tr`,{children:[C(`td`,{dir:`auto`,children:e.reference}),C(`td`,{children:C(V,{of:e})}),C(`td`,{children:[I(e.placed_at),C(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),C(`td`,{children:C(S,{small:!0,onClick:()=>r.value=e,children:M(`holds.release`)})})]},e.id))}),r.value&&C(an,{hold:r.value,onClose:()=>{r.value=null,t.load()
}})]})},retention:function(){let e=u(()=>p(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;F(e,n);
let{error:r,run:i}=y(N)
,a=t=>void i(()=>t().then(()=>e.load()))
;return C(d,{children:[C(`h2`,{children:M(`retention.title`)}),C(`p`,{class:`soft`,children:[M(`retention.intro`),` `,C(de,{to:{section:`privacy`},children:E(`retention.review`)})]}),C(R,{problem:e.problem.value}),t?.paused&&C(cn,{now:t.now,onConfirm:e=>a(()=>p(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&C(sn,{rules:t.rules}),t&&C(d,{children:[C(`div`,{class:`row privacy-heading`,children:[C(`h2`,{class:`grow`,children:M(`retention.pass`)}),C(S,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>a(()=>p(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),C(`p`,{role:`status`,children:t.pass?on(t.pass):M(`retention.noPass`)})]}),C(g,{text:r.value})]})}}
,Q=Object.keys(Z)
;function t(){let e=Q.find(e=>e===x.value.tab)??`erasure`
,t=Z[e]
;return C(le,{title:E(`page.privacy`),class:`privacy`,children:[C(`fieldset`,{class:`switch`,children:[C(`legend`,{class:`unseen`,children:M(`tab.label`)}),Q.map(t=>C(`label`,{children:[C(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>b({tab:t},{step:!0})}),M(`tab.${t}`)]},t))]}),C(t,{})]})}
export{t as default};