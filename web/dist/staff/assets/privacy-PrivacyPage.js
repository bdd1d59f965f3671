import{Ar as e,C as t,En as n,Et as r,Gr as i,Kr as a,S as o,Tr as s,Tt as c,Ut as l,Wr as u,Xr as d,Z as f,Zn as p,_t as m,di as h,ft as g,gt as _,mt as ee,nr as te,oi as v,pt as y,qr as ne,ri as re,rr as ie,s as b,ui as x,vt as S,xr as C,xt as ae,yr as oe,yt as w}from"./shared.js";import{L as se,f as ce,r as T,ut as E,w as D}from"./words.js";import{t as le}from"./Sheet.js";import{rt as ue}from"./channels.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as de}from"./Link.js";var M=i({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people: anyone could have typed the address of an unverified one. A forward names its recipient, but holds this customer's data.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.forward":`Forward of this customer's conversation, or an answer to it`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.forwardExcluded":`You have excluded a forward. The customer's data in it stays stored and searchable.`,"erasure.mailboxes":`The original emails of these conversations are also deleted from the mailbox: {names}`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>u(()=>import(`./privacy-de.js`),[],import.meta.url)})
,et=1e3
,tt={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function N(e){let t=e.code&&tt[e.code]
;return t?M(t):ee(e)}
var P=(...e)=>({"Idempotency-Key":re(s,e)})
;function F(e,t){x(()=>{let n=t?setTimeout(()=>void e.load(),et):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(ne.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&n(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:t,children:r}){return n(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:n(`table`,{class:`admin-table`,children:[n(`thead`,{children:n(`tr`,{children:t.map(e=>n(`th`,{scope:`col`,children:e},e))})}),n(`tbody`,{children:r})]})})}
var B=({session:e,children:t})=>n(`a`,{href:f({view:`all`,open:e}),children:t})
;function V({of:{session:e,contact_id:t,service:r}}){let i=e??t
,a=n(`span`,{title:i,children:i&&!se.value?`…${i.slice(-8)}`:i??r})
;return n(h,{children:[M(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?n(B,{session:e,children:a}):a]})}
var H=({value:e,onInput:t})=>n(r,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,U=[`contact`,`session`]
,nt=20
,rt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(e){let{contact:n,session:r,service:i}=t.value
;return n?{contact_id:n}:r?{session:r}:i&&e.includes(`service`)?{service:i}:null}
var G=(e={})=>o({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await p(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:e}){let t=W(e)
,r=v(null)
,i=v(!0)
;return x(()=>{i.current||r.current?.querySelector(`input.field, button`)?.focus(),i.current=!1
},[t===null]),n(`div`,{ref:r,children:t?n(it,{subject:t}):n(ot,{kinds:e})})}
function it({subject:e}){let t=`contact_id`in e?e.contact_id:``
,r=y(()=>K(t),t).data.value?.[0]
;return n(`div`,{class:`privacy-subject`,children:[n(`div`,{class:`grow`,children:[r&&n(`p`,{children:[n(`b`,{dir:`auto`,children:k(r)}),` `,A(r)]}),n(`p`,{children:n(V,{of:e})})]}),n(c,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function at({id:e}){let t=y(()=>K(e),e).data.value?.[0]
;return n(c,{small:!0,onClick:()=>G({contact:e}),children:[n(`bdi`,{children:t?k(t):e}),` `,t&&n(`span`,{class:`soft`,children:A(t)})]})}
function ot({kinds:e}){let t=d(`contact`)
,i=d(``)
,a=d(``)
,{data:o,problem:s}=y(()=>K(i.value),i.value)
,l=e=>{let n=String(new FormData(e).get(`subject`)).trim()
;a.value=t.value===`session`&&!rt.test(n)?M(`find.notAnId`):``,t.value===`contact`?i.value=n:a.value||G({[t.value]:n})
}
,u=t.value===`contact`?o.value:null
;return n(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),l(e.currentTarget)
},children:[n(`div`,{class:`admin-toolbar`,children:[n(r,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),n(`div`,{class:`grow`,children:n(r,{label:M(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:a.value})}),n(c,{type:`submit`,children:M(t.value===`contact`?`find.search`:`find.select`)})]}),n(R,{problem:s.value}),n(`p`,{class:`soft`,role:`status`,children:u&&M(`find.count`,{count:u.length})}),u?.map(e=>n(c,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[n(`b`,{dir:`auto`,children:k(e)}),` `,n(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),u&&n(st,{query:i.value})]})}
function st({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,r=y(async()=>te.peek()?p(`GET /v1/records`,{query:{q:t,limit:nt}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return n(h,{children:[r.length>0&&n(`p`,{class:`soft`,children:M(`find.conversations`)}),r.map(({session:e,contact:t,service:r,started:i})=>n(c,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[n(`b`,{dir:`auto`,children:t.name??M(`kind.session`)}),` `,n(`span`,{class:`soft cut`,children:[I(i),` · `,T({section:`service`,name:r})]})]},e)),n(`p`,{class:`soft`,children:[M(`find.noContact`),` `,n(`a`,{href:f({view:`all`,q:t}),children:M(`find.history`)})]})]})}
var ct=6e4
;function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:ct}
,n=y(()=>p(`POST /v1/admin/erasures`,t),``)
,r=d(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,excludesForward:n.data.value?.conversations.some(e=>e.forward&&r.value.has(e.session)),toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var lt=({forward:e,verified:t,open:n,held:r})=>[M(e?`preview.forward`:t?`preview.verified`:`preview.unverified`),n&&M(`preview.open`),r&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:t,toggle:r}}){let{value:i}=e.data
;if(e.problem.value)return n(R,{problem:e.problem.value});if(!i)return n(`p`,{class:`soft`,children:M(`loading`)});let a=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!D.value).map(e=>M(e))
;return n(h,{children:[i.contacts.length>1&&n(`p`,{children:M(`preview.merged`,{count:i.contacts.length})}),i.duplicates?.length>0&&n(O,{kind:`warning`,children:M(`preview.duplicates`)}),i.duplicates?.map(e=>n(`div`,{children:n(at,{id:e})},e)),n(`p`,{class:`soft`,children:M(i.conversations.length?`preview.hint`:`preview.none`)}),i.conversations.length>0&&n(z,{label:M(`preview.title`),columns:a,children:i.conversations.map(e=>{let{session:i,started:a,service:o,unit:s}=e
;return n(`tr`,{"data-session":i,children:[n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(a)}),checked:!t.value.has(i),onChange:()=>r(i)})}),n(`td`,{children:n(B,{session:i,children:I(a)})}),n(`td`,{dir:`auto`,children:[...new Set(e.supplied?.map(ue))].join(`, `)}),n(`td`,{children:T({section:`service`,name:o})}),!D.value&&n(`td`,{children:T({section:`unit`,name:s})}),n(`td`,{children:lt(e)})]},i)})})]})}
async function ut(e){let t={Authorization:`Bearer ${ie.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(M(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,oe),r).catch(n)
;if(!i.ok)throw new C(i.status,await i.json().catch(()=>null));b(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function dt({subject:e}){let t=J(e)
,r=d(!1)
,{busy:i,error:a,run:o}=g(N)
;return n(h,{children:[n(Y,{preview:t}),t.resource.data.value&&n(h,{children:[n(`label`,{class:`row`,children:[n(`input`,{type:`checkbox`,checked:r.value,onChange:()=>r.value=!r.value}),M(`export.internal`)]}),n(`div`,{class:`row`,children:[n(c,{primary:!0,icon:l,"aria-disabled":i.value,onClick:()=>void o(()=>ut({...e,exclude:t.exclude,internal:r.value})),children:M(`export.go`)}),n(`span`,{class:`soft`,role:`status`,children:i.value&&M(`export.running`)})]}),n(S,{text:a.value})]})]})}
function en(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&L(s)]].filter(([,e])=>e)}
function tn({signed:t,onClose:r}){let i=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(t.certificate)
;return n(ae,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:r,children:n(`form`,{children:[n(`h2`,{children:M(`certificate.title`)}),n(`dl`,{children:en(i).map(([e,t])=>n(`div`,{children:[n(`dt`,{class:`soft`,children:M(e)}),n(`dd`,{children:t})]},e))}),n(`h3`,{children:M(`certificate.remains`)}),n(`ul`,{class:`admin-words`,children:i.remains.map(e=>n(`li`,{lang:_(e),children:m(e).replace(`in search_pending`,`above`)},e))}),n(`p`,{class:`soft`,children:M(`certificate.proof`)}),n(`div`,{class:`row wrap actions`,children:[n(c,{onClick:r,children:e(`form.close`)}),n(c,{icon:l,onClick:()=>b(JSON.stringify(t,null,2),`erasure-${i.request}.json`),children:M(`certificate.download`)}),n(c,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var nn=async()=>b((await p(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function rn(){let e=d([])
,t=e.value.at(-1)??``
,r=y(()=>p(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:i,cursor:a}=r.data.value??{}
;F(r,i?.some(({status:e})=>e!==`complete`)??!1);
let{error:o,run:s}=g(N)
,u=d(null)
,f=async e=>{u.value=await p(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,m=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return n(h,{children:[n(`div`,{class:`row privacy-heading`,children:[n(`h2`,{class:`grow`,children:M(`erasure.requests`)}),n(c,{small:!0,icon:l,onClick:()=>void s(nn),children:M(`erasure.key`)})]}),u.value&&n(tn,{signed:u.value,onClose:()=>u.value=null}),n(R,{problem:r.problem.value}),n(S,{text:o.value}),i?.length===0&&n(`p`,{class:`soft`,children:M(`erasure.none`)}),!!i?.length&&n(z,{label:M(`erasure.requests`),columns:m,children:i.map(e=>n(`tr`,{children:[n(`td`,{dir:`auto`,children:e.reference}),n(`td`,{children:n(V,{of:e})}),n(`td`,{children:[I(e.requested_at),n(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),n(`td`,{children:n(an,{erasure:e})}),n(`td`,{children:e.certificates>0&&n(c,{small:!0,onClick:()=>void s(()=>f(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(t||a)&&n(`div`,{class:`row`,children:[n(c,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:M(`erasure.newer`)}),n(c,{small:!0,disabled:!a,onClick:()=>e.value=[...e.value,a??``],children:M(`erasure.older`)})]})]})}
function an({erasure:{status:e,erased:t,conversations:r,held:i,contact_held:a,last_error:o}}){let s=[M(`erasure.progress`,{erased:t,count:r}),i>0&&M(`erasure.heldCount`,{count:i}),a&&M(`erasure.contactHeld`)]
;return n(h,{children:[n(`b`,{role:`status`,children:M(`erasure.${e}`)}),n(`p`,{class:`soft small-text`,children:s.filter(Boolean).join(`, `)}),o&&n(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:o})})]})}
function on({subject:e,onAccepted:t}){let r=J(e)
,i=d(!1)
,{value:a}=r.resource.data
,o=a?.contact_held||a?.conversations.some(({held:e})=>e)
,s=a?.mailboxes?.map(e=>T({section:`channel`,name:e})).join(`, `)
;return n(h,{children:[n(Y,{preview:r}),r.excludesForward&&n(O,{kind:`warning`,children:M(`erasure.forwardExcluded`)}),s&&n(`p`,{children:M(`erasure.mailboxes`,{names:s})}),o&&n(O,{kind:`warning`,children:M(`erasure.held`)}),a&&n(`div`,{children:n(c,{primary:!0,disabled:r.count===0&&`session`in e,onClick:()=>i.value=!0,children:M(`erasure.start`)})}),i.value&&n(sn,{subject:e,preview:r,onAccepted:t,onClose:()=>i.value=!1})]})}
function sn({subject:e,preview:{resource:t,exclude:i,count:a},onAccepted:o,onClose:s}){let[c,l]=[d(``),d(``)]
,{busy:u,error:f,run:m}=g(N)
,h=P(c.value,a)
,_=async()=>{let n={...e,exclude:i,reference:c.value.trim(),confirmed_count:a}
;await p(`POST /v1/admin/erasures`,{header:h,body:n,timeoutMs:6e4}).catch(e=>{throw e instanceof C&&e.code===`erasure_changed`&&t.load(),e}),o()
}
;return n(w,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:u.value||l.value.trim()!==String(a),error:f.value,onSubmit:()=>void m(_),onClose:s,children:[n(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:a})}),`session`in e&&n(`p`,{children:M(`erasure.oneSubject`)}),n(H,{value:c.value,onInput:e=>c.value=e}),n(r,{label:M(`erasure.type`,{count:String(a)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>l.value=e.value})]})}
var X=[...U,`service`]
,Z=200
;function cn({subject:e,onPlaced:t}){let r=d(``)
,{busy:i,error:a,run:o}=g(N)
,s=P(r.value)
,l=async()=>{let n={...e,reference:r.value.trim()}
;t((await p(`POST /v1/admin/holds`,{header:s,body:n})).already_erasing)
}
;return n(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),o(l)
},children:[n(`div`,{class:`admin-toolbar`,children:[n(`div`,{class:`grow`,children:n(H,{value:r.value,onInput:e=>r.value=e})}),n(c,{type:`submit`,primary:!0,disabled:i.value,children:M(`holds.place`)})]}),n(S,{text:a.value})]})}
function ln({hold:{id:e,reference:t},onClose:r}){let{busy:i,error:o,run:s}=g(N)
,c=async()=>{await p(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof C&&e.status===404))throw e}),r()
}
;return n(w,{title:M(`holds.releaseTitle`,{reference:a(t)}),action:M(`holds.releaseGo`),disabled:i.value,error:o.value,onSubmit:()=>void s(c),onClose:r,children:n(`p`,{children:M(`holds.releaseHint`)})})}
function un({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function dn({rules:e}){return e.length===0?n(`p`,{children:M(`retention.none`)}):n(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:r,pending:i})=>n(`tr`,{children:[n(`td`,{children:M(`retention.${e}`,{service:T({section:`service`,name:t})})}),n(`td`,{children:r?L(r):M(`retention.forever`)}),n(`td`,{children:i&&n(`b`,{children:M(`retention.from`,{keep:L(i.keep),time:I(i.effective_at)})})})]},`${e} ${t}`))})}
function er({now:e,onConfirm:t}){return n(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[n(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),n(`div`,{class:`admin-toolbar`,children:[n(r,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),n(c,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=W(U)
,t=d(0)
;return n(h,{children:[n(`h2`,{children:M(`erasure.title`)}),n(`p`,{class:`soft`,children:M(`erasure.intro`)}),n(q,{kinds:U}),e&&n(on,{subject:e,onAccepted:()=>{t.value+=1,G()
}},JSON.stringify(e)),n(rn,{},t.value)]})},export:function(){let e=W(U)
;return n(h,{children:[n(`h2`,{children:M(`export.title`)}),n(`p`,{class:`soft`,children:M(`export.intro`)}),n(q,{kinds:U}),e&&n(dt,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,t=y(()=>p(`GET /v1/admin/holds`,{}),``)
,i=d([])
,a=d(null)
,o=e=>{i.value=e,G(),t.load()
}
,s=t.data.value?.holds
,l=d(``)
,u=l.value.trim().toLowerCase()
,f=(s??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(u)))
;return n(h,{children:[n(`h2`,{children:M(`holds.title`)}),n(`p`,{class:`soft`,children:M(`holds.intro`)}),n(q,{kinds:X}),e&&n(cn,{subject:e,onPlaced:o},JSON.stringify(e)),i.value.length>0&&n(O,{kind:`error`,children:M(`holds.tooLate`,{ids:i.value.join(`, `)})}),n(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),n(R,{problem:t.problem.value}),s?.length===0&&n(`p`,{class:`soft`,children:M(`holds.none`)}),s&&(s.length>Z||l.value)&&n(r,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(f.length,Z),total:s.length}),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),f.length>0&&n(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:f.slice(0,Z).map(e=>n(`tr`,{children:[n(`td`,{dir:`auto`,children:e.reference}),n(`td`,{children:n(V,{of:e})}),n(`td`,{children:[I(e.placed_at),n(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),n(`td`,{children:n(c,{small:!0,onClick:()=>a.value=e,children:M(`holds.release`)})})]},e.id))}),a.value&&n(ln,{hold:a.value,onClose:()=>{a.value=null,t.load()
}})]})},retention:function(){let e=y(()=>p(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,r=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;F(e,r);
let{error:i,run:a}=g(N)
,o=t=>void a(()=>t().then(()=>e.load()))
;return n(h,{children:[n(`h2`,{children:M(`retention.title`)}),n(`p`,{class:`soft`,children:[M(`retention.intro`),` `,n(de,{to:{section:`privacy`},children:E(`retention.review`)})]}),n(R,{problem:e.problem.value}),t?.paused&&n(er,{now:t.now,onConfirm:e=>o(()=>p(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&n(dn,{rules:t.rules}),t&&n(h,{children:[n(`div`,{class:`row privacy-heading`,children:[n(`h2`,{class:`grow`,children:M(`retention.pass`)}),n(c,{small:!0,disabled:r||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>o(()=>p(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),n(`p`,{role:`status`,children:t.pass?un(t.pass):M(`retention.noPass`)})]}),n(S,{text:i.value})]})}}
,$=Object.keys(Q)
;function tr(){let e=$.find(e=>e===t.value.tab)??`erasure`
,r=Q[e]
;return n(le,{title:E(`page.privacy`),class:`privacy`,children:[n(`fieldset`,{class:`switch`,children:[n(`legend`,{class:`unseen`,children:M(`tab.label`)}),$.map(t=>n(`label`,{children:[n(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>o({tab:t},{step:!0})}),M(`tab.${t}`)]},t))]}),n(r,{})]})}
export{tr as default};