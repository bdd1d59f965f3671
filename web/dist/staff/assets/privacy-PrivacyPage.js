import{$n as a,C,Dr as n,En as r,Et as i,Hr as e,Jn as o,S as s,Sr as c,Tt as l,Ur as u,Ut as _,Vr as f,Wr as p,Z,_t as h,ci as g,d,ei as ee,er as te,ft as v,gr as ne,gt as re,mt as ie,pt as y,qr as b,ri as x,si as S,vr as $,vt as w,xt as ae,yt as E}from"./shared.js";import{L as oe,T,f as se,r as D,ut as O}from"./words.js";import{t as ce}from"./Sheet.js";import{rt}from"./channels.js";import{t as k}from"./Notice.js";import{n as A,t as j}from"./labels.js";import{i as M}from"./Versions.js";import{t as ue}from"./Link.js";var N=e({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people: anyone could have typed the address of an unverified one. A forward names its recipient, but holds this customer's data.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.forward":`Forward of this customer's conversation, or an answer to it`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.forwardExcluded":`You have excluded a forward. The customer's data in it stays stored and searchable.`,"erasure.mailboxes":`The original emails of these conversations are also deleted from the mailbox: {names}`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`},{de:()=>f(()=>import(`./privacy-de.js`),[],import.meta.url)})
,de={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`}
;function P(e){let t=e.code&&de[e.code]
;return t?N(t):ie(e)}
var F=(...e)=>({"Idempotency-Key":ee(c,e)})
;function I(e,t){S(()=>{let n=t?setTimeout(()=>void e.load(),1e3):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var L=e=>new Intl.DateTimeFormat(p.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,R=e=>se({"x-kind":`duration`},e)
,z=({problem:e})=>e&&r(k,{kind:`error`,children:P(e.details)})
;function B({label:e,columns:t,children:n}){return r(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:r(`table`,{class:`admin-table`,children:[r(`thead`,{children:r(`tr`,{children:t.map(e=>r(`th`,{scope:`col`,children:e},e))})}),r(`tbody`,{children:n})]})})}
var V=({session:e,children:t})=>r(`a`,{href:Z({view:`all`,open:e}),children:t})
;function H({of:{session:e,contact_id:t,service:n}}){let i=e??t
,a=r(`span`,{title:i,children:i&&!oe.value?`…${i.slice(-8)}`:i??n})
;return r(g,{children:[N(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?r(V,{session:e,children:a}):a]})}
var U=({value:e,onInput:t})=>r(i,{label:N(`reference`),hint:N(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,W=[`contact`,`session`]
,et=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function G(e){let{contact:t,session:n,service:r}=C.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var K=(e={})=>s({contact:``,session:``,service:``,...e},{step:!0})
,q=async e=>e?(await o(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function J({kinds:e}){let t=G(e)
,n=x(null)
,i=x(!0)
;return S(()=>{i.current||n.current?.querySelector(`input.field, button`)?.focus(),i.current=!1
},[t===null]),r(`div`,{ref:n,children:t?r(tt,{subject:t}):r(le,{kinds:e})})}
function tt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=y(()=>q(t),t).data.value?.[0]
;return r(`div`,{class:`privacy-subject`,children:[r(`div`,{class:`grow`,children:[n&&r(`p`,{children:[r(`b`,{dir:`auto`,children:A(n)}),` `,j(n)]}),r(`p`,{children:r(H,{of:e})})]}),r(l,{small:!0,onClick:()=>K(),children:N(`find.change`)})]})}
function nt({id:e}){let t=y(()=>q(e),e).data.value?.[0]
;return r(l,{small:!0,onClick:()=>K({contact:e}),children:[r(`bdi`,{children:t?A(t):e}),` `,t&&r(`span`,{class:`soft`,children:j(t)})]})}
function le({kinds:e}){let t=b(`contact`)
,n=b(``)
,a=b(``)
,{data:o,problem:s}=y(()=>q(n.value),n.value)
,c=e=>{let r=String(new FormData(e).get(`subject`)).trim()
;a.value=t.value===`session`&&!et.test(r)?N(`find.notAnId`):``,t.value===`contact`?n.value=r:a.value||K({[t.value]:r})
}
,u=t.value===`contact`?o.value:null
;return r(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),c(e.currentTarget)
},children:[r(`div`,{class:`admin-toolbar`,children:[r(i,{label:N(`find.kind`),choices:e.map(e=>({value:e,label:N(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),r(`div`,{class:`grow`,children:r(i,{label:N(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:a.value})}),r(l,{type:`submit`,children:N(t.value===`contact`?`find.search`:`find.select`)})]}),r(z,{problem:s.value}),r(`p`,{class:`soft`,role:`status`,children:u&&N(`find.count`,{count:u.length})}),u?.map(e=>r(l,{class:`privacy-hit`,onClick:()=>K({contact:e.contact_id}),children:[r(`b`,{dir:`auto`,children:A(e)}),` `,r(`span`,{class:`soft cut`,children:j(e)})]},e.contact_id)),u&&r(it,{query:n.value})]})}
function it({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,n=y(async()=>a.peek()?o(`GET /v1/records`,{query:{q:t,limit:20}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return r(g,{children:[n.length>0&&r(`p`,{class:`soft`,children:N(`find.conversations`)}),n.map(({session:e,contact:t,service:n,started:i})=>r(l,{class:`privacy-hit`,onClick:()=>K({session:e}),children:[r(`b`,{dir:`auto`,children:t.name??N(`kind.session`)}),` `,r(`span`,{class:`soft cut`,children:[L(i),` · `,D({section:`service`,name:n})]})]},e)),r(`p`,{class:`soft`,children:[N(`find.noContact`),` `,r(`a`,{href:Z({view:`all`,q:t}),children:N(`find.history`)})]})]})}
function Y(e){let t={query:{dry_run:!0},body:e,timeoutMs:6e4}
,n=y(()=>o(`POST /v1/admin/erasures`,t),``)
,r=b(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,excludesForward:n.data.value?.conversations.some(e=>e.forward&&r.value.has(e.session)),toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var at=({forward:e,verified:t,open:n,held:r})=>[N(e?`preview.forward`:t?`preview.verified`:`preview.unverified`),n&&N(`preview.open`),r&&N(`preview.held`)].filter(Boolean).join(`, `)
;function X({preview:{resource:e,excluded:t,toggle:n}}){let{value:i}=e.data
;if(e.problem.value)return r(z,{problem:e.problem.value});if(!i)return r(`p`,{class:`soft`,children:N(`loading`)});let a=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!T.value).map(e=>N(e))
;return r(g,{children:[i.contacts.length>1&&r(`p`,{children:N(`preview.merged`,{count:i.contacts.length})}),i.duplicates?.length>0&&r(k,{kind:`warning`,children:N(`preview.duplicates`)}),i.duplicates?.map(e=>r(`div`,{children:r(nt,{id:e})},e)),r(`p`,{class:`soft`,children:N(i.conversations.length?`preview.hint`:`preview.none`)}),i.conversations.length>0&&r(B,{label:N(`preview.title`),columns:a,children:i.conversations.map(e=>{let{session:i,started:a,service:o,unit:s}=e
;return r(`tr`,{"data-session":i,children:[r(`td`,{children:r(`input`,{type:`checkbox`,"aria-label":N(`preview.includeOne`,{time:L(a)}),checked:!t.value.has(i),onChange:()=>n(i)})}),r(`td`,{children:r(V,{session:i,children:L(a)})}),r(`td`,{dir:`auto`,children:[...new Set(e.supplied?.map(rt))].join(`, `)}),r(`td`,{children:D({section:`service`,name:o})}),!T.value&&r(`td`,{children:D({section:`unit`,name:s})}),r(`td`,{children:at(e)})]},i)})})]})}
async function ot(e){let t={Authorization:`Bearer ${te.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(N(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,ne),r).catch(n)
;if(!i.ok)throw new $(i.status,await i.json().catch(()=>null));d(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function st({subject:e}){let t=Y(e)
,n=b(!1)
,{busy:i,error:a,run:o}=v(P)
;return r(g,{children:[r(X,{preview:t}),t.resource.data.value&&r(g,{children:[r(`label`,{class:`row`,children:[r(`input`,{type:`checkbox`,checked:n.value,onChange:()=>n.value=!n.value}),N(`export.internal`)]}),r(`div`,{class:`row`,children:[r(l,{primary:!0,icon:_,"aria-disabled":i.value,onClick:()=>void o(()=>ot({...e,exclude:t.exclude,internal:n.value})),children:N(`export.go`)}),r(`span`,{class:`soft`,role:`status`,children:i.value&&N(`export.running`)})]}),r(w,{text:a.value})]})]})}
function ct({signed:e,onClose:t}){let i=(function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))})(e.certificate)
;return r(ae,{label:N(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:t,children:r(`form`,{children:[r(`h2`,{children:N(`certificate.title`)}),r(`dl`,{children:function(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&N(`erasure.heldCount`,{count:o}),e.contact_held&&N(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,N(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${L(e.requested_at)} · ${M(e.requested_by)}`],[`certificate.issued`,L(e.issued_at)],[`certificate.erased`,N(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&R(s)]].filter(([,e])=>e)}(i).map(([e,t])=>r(`div`,{children:[r(`dt`,{class:`soft`,children:N(e)}),r(`dd`,{children:t})]},e))}),r(`h3`,{children:N(`certificate.remains`)}),r(`ul`,{class:`admin-words`,children:i.remains.map(e=>r(`li`,{lang:re(e),children:h(e).replace(`in search_pending`,`above`)},e))}),r(`p`,{class:`soft`,children:N(`certificate.proof`)}),r(`div`,{class:`row wrap actions`,children:[r(l,{onClick:t,children:n(`form.close`)}),r(l,{icon:_,onClick:()=>d(JSON.stringify(e,null,2),`erasure-${i.request}.json`),children:N(`certificate.download`)}),r(l,{primary:!0,onClick:()=>print(),children:N(`certificate.print`)})]})]})})}
var lt=async()=>d((await o(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function ut(){let e=b([])
,t=e.value.at(-1)??``
,n=y(()=>o(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:i,cursor:a}=n.data.value??{}
;I(n,i?.some(({status:e})=>e!==`complete`)??!1);
let{error:s,run:c}=v(P)
,u=b(null)
,f=async e=>{u.value=await o(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,p=[N(`reference`),N(`subject`),N(`erasure.requested`),N(`status`),N(`erasure.certificate`)]
;return r(g,{children:[r(`div`,{class:`row privacy-heading`,children:[r(`h2`,{class:`grow`,children:N(`erasure.requests`)}),r(l,{small:!0,icon:_,onClick:()=>void c(lt),children:N(`erasure.key`)})]}),u.value&&r(ct,{signed:u.value,onClose:()=>u.value=null}),r(z,{problem:n.problem.value}),r(w,{text:s.value}),i?.length===0&&r(`p`,{class:`soft`,children:N(`erasure.none`)}),!!i?.length&&r(B,{label:N(`erasure.requests`),columns:p,children:i.map(e=>r(`tr`,{children:[r(`td`,{dir:`auto`,children:e.reference}),r(`td`,{children:r(H,{of:e})}),r(`td`,{children:[L(e.requested_at),r(`p`,{class:`soft small-text`,children:M(e.requested_by)})]}),r(`td`,{children:r(dt,{erasure:e})}),r(`td`,{children:e.certificates>0&&r(l,{small:!0,onClick:()=>void c(()=>f(e.id)),children:N(`erasure.certificate`)})})]},e.id))}),(t||a)&&r(`div`,{class:`row`,children:[r(l,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:N(`erasure.newer`)}),r(l,{small:!0,disabled:!a,onClick:()=>e.value=[...e.value,a??``],children:N(`erasure.older`)})]})]})}
function dt({erasure:{status:e,erased:t,conversations:n,held:i,contact_held:a,last_error:o}}){let s=[N(`erasure.progress`,{erased:t,count:n}),i>0&&N(`erasure.heldCount`,{count:i}),a&&N(`erasure.contactHeld`)]
;return r(g,{children:[r(`b`,{role:`status`,children:N(`erasure.${e}`)}),r(`p`,{class:`soft small-text`,children:s.filter(Boolean).join(`, `)}),o&&r(`p`,{class:`error-line small-text`,children:N(`erasure.retrying`,{error:o})})]})}
function en({subject:e,onAccepted:t}){let n=Y(e)
,i=b(!1)
,{value:a}=n.resource.data
,o=a?.contact_held||a?.conversations.some(({held:e})=>e)
,s=a?.mailboxes?.map(e=>D({section:`channel`,name:e})).join(`, `)
;return r(g,{children:[r(X,{preview:n}),n.excludesForward&&r(k,{kind:`warning`,children:N(`erasure.forwardExcluded`)}),s&&r(`p`,{children:N(`erasure.mailboxes`,{names:s})}),o&&r(k,{kind:`warning`,children:N(`erasure.held`)}),a&&r(`div`,{children:r(l,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>i.value=!0,children:N(`erasure.start`)})}),i.value&&r(tn,{subject:e,preview:n,onAccepted:t,onClose:()=>i.value=!1})]})}
function tn({subject:e,preview:{resource:t,exclude:n,count:a},onAccepted:s,onClose:c}){let[l,u]=[b(``),b(``)]
,{busy:_,error:f,run:p}=v(P)
,Z=F(l.value,a)
,h=async()=>{let r={...e,exclude:n,reference:l.value.trim(),confirmed_count:a}
;await o(`POST /v1/admin/erasures`,{header:Z,body:r,timeoutMs:6e4}).catch(e=>{throw e instanceof $&&e.code===`erasure_changed`&&t.load(),e}),s()
}
;return r(E,{title:N(`erasure.confirm`),action:N(`erasure.go`),disabled:_.value||u.value.trim()!==String(a),error:f.value,onSubmit:()=>void p(h),onClose:c,children:[r(`p`,{children:N(`session`in e?`erasure.conversations`:`erasure.contact`,{count:a})}),`session`in e&&r(`p`,{children:N(`erasure.oneSubject`)}),r(U,{value:l.value,onInput:e=>l.value=e}),r(i,{label:N(`erasure.type`,{count:String(a)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>u.value=e.value})]})}
var m=[...W,`service`]
;function nn({subject:e,onPlaced:t}){let n=b(``)
,{busy:i,error:a,run:s}=v(P)
,c=F(n.value)
,u=async()=>{let r={...e,reference:n.value.trim()}
;t((await o(`POST /v1/admin/holds`,{header:c,body:r})).already_erasing)
}
;return r(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(u)
},children:[r(`div`,{class:`admin-toolbar`,children:[r(`div`,{class:`grow`,children:r(U,{value:n.value,onInput:e=>n.value=e})}),r(l,{type:`submit`,primary:!0,disabled:i.value,children:N(`holds.place`)})]}),r(w,{text:a.value})]})}
function rn({hold:{id:e,reference:t},onClose:n}){let{busy:i,error:a,run:s}=v(P)
,c=async()=>{await o(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof $&&e.status===404))throw e}),n()
}
;return r(E,{title:N(`holds.releaseTitle`,{reference:u(t)}),action:N(`holds.releaseGo`),disabled:i.value,error:a.value,onSubmit:()=>void s(c),onClose:n,children:r(`p`,{children:N(`holds.releaseHint`)})})}
function an({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${N(t?`retention.finished`:`retention.running`,{time:L(t??e)})} ${N(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function on({rules:e}){return e.length===0?r(`p`,{children:N(`retention.none`)}):r(B,{label:N(`retention.title`),columns:[N(`retention.data`),N(`retention.keep`),N(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:i})=>r(`tr`,{children:[r(`td`,{children:N(`retention.${e}`,{service:D({section:`service`,name:t})})}),r(`td`,{children:n?R(n):N(`retention.forever`)}),r(`td`,{children:i&&r(`b`,{children:N(`retention.from`,{keep:R(i.keep),time:L(i.effective_at)})})})]},`${e} ${t}`))})}
function sn({now:e,onConfirm:t}){return r(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[r(k,{kind:`warning`,children:N(`retention.paused`,{time:L(e)})}),r(`div`,{class:`admin-toolbar`,children:[r(i,{label:N(`retention.today`),name:`date`,type:`date`,required:!0}),r(l,{type:`submit`,primary:!0,children:N(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=G(W)
,t=b(0)
;return r(g,{children:[r(`h2`,{children:N(`erasure.title`)}),r(`p`,{class:`soft`,children:N(`erasure.intro`)}),r(J,{kinds:W}),e&&r(en,{subject:e,onAccepted:()=>{t.value+=1,K()
}},JSON.stringify(e)),r(ut,{},t.value)]})},export:function(){let e=G(W)
;return r(g,{children:[r(`h2`,{children:N(`export.title`)}),r(`p`,{class:`soft`,children:N(`export.intro`)}),r(J,{kinds:W}),e&&r(st,{subject:e},JSON.stringify(e))]})},holds:function(){let e=G(m)
,t=y(()=>o(`GET /v1/admin/holds`,{}),``)
,n=b([])
,a=b(null)
,s=e=>{n.value=e,K(),t.load()
}
,c=t.data.value?.holds
,u=b(``)
,_=u.value.trim().toLowerCase()
,f=(c??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(_)))
;return r(g,{children:[r(`h2`,{children:N(`holds.title`)}),r(`p`,{class:`soft`,children:N(`holds.intro`)}),r(J,{kinds:m}),e&&r(nn,{subject:e,onPlaced:s},JSON.stringify(e)),n.value.length>0&&r(k,{kind:`error`,children:N(`holds.tooLate`,{ids:n.value.join(`, `)})}),r(`h2`,{class:`privacy-heading`,children:N(`holds.active`)}),r(z,{problem:t.problem.value}),c?.length===0&&r(`p`,{class:`soft`,children:N(`holds.none`)}),c&&(c.length>200||u.value)&&r(i,{type:`search`,label:N(`holds.filter`),hint:N(`holds.shown`,{shown:Math.min(f.length,200),total:c.length}),value:u.value,onInput:({currentTarget:e})=>u.value=e.value}),f.length>0&&r(B,{label:N(`holds.active`),columns:[N(`reference`),N(`subject`),N(`holds.placed`),N(`holds.action`)],children:f.slice(0,200).map(e=>r(`tr`,{children:[r(`td`,{dir:`auto`,children:e.reference}),r(`td`,{children:r(H,{of:e})}),r(`td`,{children:[L(e.placed_at),r(`p`,{class:`soft small-text`,children:M(e.placed_by)})]}),r(`td`,{children:r(l,{small:!0,onClick:()=>a.value=e,children:N(`holds.release`)})})]},e.id))}),a.value&&r(rn,{hold:a.value,onClose:()=>{a.value=null,t.load()
}})]})},retention:function(){let e=y(()=>o(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;I(e,n);
let{error:i,run:a}=v(P)
,s=t=>void a(()=>t().then(()=>e.load()))
;return r(g,{children:[r(`h2`,{children:N(`retention.title`)}),r(`p`,{class:`soft`,children:[N(`retention.intro`),` `,r(ue,{to:{section:`privacy`},children:O(`retention.review`)})]}),r(z,{problem:e.problem.value}),t?.paused&&r(sn,{now:t.now,onConfirm:e=>s(()=>o(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&r(on,{rules:t.rules}),t&&r(g,{children:[r(`div`,{class:`row privacy-heading`,children:[r(`h2`,{class:`grow`,children:N(`retention.pass`)}),r(l,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>s(()=>o(`POST /v1/admin/retention/passes`,{})),children:N(`retention.run`)})]}),r(`p`,{role:`status`,children:t.pass?an(t.pass):N(`retention.noPass`)})]}),r(w,{text:i.value})]})}}
,cn=Object.keys(Q)
;function t(){let e=cn.find(e=>e===C.value.tab)??`erasure`
,t=Q[e]
;return r(ce,{title:O(`page.privacy`),class:`privacy`,children:[r(`fieldset`,{class:`switch`,children:[r(`legend`,{class:`unseen`,children:N(`tab.label`)}),cn.map(t=>r(`label`,{children:[r(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>s({tab:t},{step:!0})}),N(`tab.${t}`)]},t))]}),r(t,{})]})}
export{t as default};