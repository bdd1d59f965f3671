import{C as e,Dr as t,Er as n,Gn as r,Hr as i,Kr as a,Mr as o,Or as s,Pt as c,U as l,Wn as u,_t as d,at as f,ct as p,fr as m,ft as ee,gn as h,gt as g,it as _,kr as te,lt as v,qr as y,rr as b,rt as x,s as S,sr as ne,st as re,tr as ie,ut as C,w,zn as T,zr as ae}from"./shared.js";import{I as oe,f as se,lt as E,r as D,w as O}from"./words.js";import{t as ce}from"./Sheet.js";import{t as k}from"./Notice.js";import{n as A,t as j}from"./labels.js";import{i as M}from"./Versions.js";import{t as le}from"./Link.js";var N=t({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>n(()=>import(`./privacy-de.js`),[],import.meta.url)})
,ue=1e3
,de={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function P(e){let t=e.code&&de[e.code]
;return t?N(t):f(e)}
var F=(...e)=>({"Idempotency-Key":ae(ne,e)})
;function I(e,t){a(()=>{let n=t?setTimeout(()=>void e.load(),ue):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var L=e=>new Intl.DateTimeFormat(te.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,R=e=>se({"x-kind":`duration`},e)
,z=({problem:e})=>e&&h(k,{kind:`error`,children:P(e.details)})
;function B({label:e,columns:t,children:n}){return h(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:h(`table`,{class:`admin-table`,children:[h(`thead`,{children:h(`tr`,{children:t.map(e=>h(`th`,{scope:`col`,children:e},e))})}),h(`tbody`,{children:n})]})})}
var V=({session:e,children:t})=>h(`a`,{href:l({view:`all`,open:e}),children:t})
;function H({of:{session:e,contact_id:t,service:n}}){let r=e??t
,i=h(`span`,{title:r,children:r&&!oe.value?`…${r.slice(-8)}`:r??n})
;return h(y,{children:[N(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?h(V,{session:e,children:i}):i]})}
var U=({value:e,onInput:t})=>h(d,{label:N(`reference`),hint:N(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,W=[`contact`,`session`]
,et=20
,tt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function G(e){let{contact:t,session:n,service:r}=w.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var K=(t={})=>e({contact:``,session:``,service:``,...t},{step:!0})
,q=async e=>e?(await T(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function J({kinds:e}){let t=G(e)
,n=i(null)
,r=i(!0)
;return a(()=>{r.current||n.current?.querySelector(`input.field, button`)?.focus(),r.current=!1
},[t===null]),h(`div`,{ref:n,children:t?h(nt,{subject:t}):h(it,{kinds:e})})}
function nt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=_(()=>q(t),t).data.value?.[0]
;return h(`div`,{class:`privacy-subject`,children:[h(`div`,{class:`grow`,children:[n&&h(`p`,{children:[h(`b`,{dir:`auto`,children:A(n)}),` `,j(n)]}),h(`p`,{children:h(H,{of:e})})]}),h(g,{small:!0,onClick:()=>K(),children:N(`find.change`)})]})}
function rt({id:e}){let t=_(()=>q(e),e).data.value?.[0]
;return h(g,{small:!0,onClick:()=>K({contact:e}),children:[h(`bdi`,{children:t?A(t):e}),` `,t&&h(`span`,{class:`soft`,children:j(t)})]})}
function it({kinds:e}){let t=o(`contact`)
,n=o(``)
,r=o(``)
,{data:i,problem:a}=_(()=>q(n.value),n.value)
,s=e=>{let i=String(new FormData(e).get(`subject`)).trim()
;r.value=t.value===`session`&&!tt.test(i)?N(`find.notAnId`):``,t.value===`contact`?n.value=i:r.value||K({[t.value]:i})
}
,c=t.value===`contact`?i.value:null
;return h(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(e.currentTarget)
},children:[h(`div`,{class:`admin-toolbar`,children:[h(d,{label:N(`find.kind`),choices:e.map(e=>({value:e,label:N(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),h(`div`,{class:`grow`,children:h(d,{label:N(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:r.value})}),h(g,{type:`submit`,children:N(t.value===`contact`?`find.search`:`find.select`)})]}),h(z,{problem:a.value}),h(`p`,{class:`soft`,role:`status`,children:c&&N(`find.count`,{count:c.length})}),c?.map(e=>h(g,{class:`privacy-hit`,onClick:()=>K({contact:e.contact_id}),children:[h(`b`,{dir:`auto`,children:A(e)}),` `,h(`span`,{class:`soft cut`,children:j(e)})]},e.contact_id)),c&&h(at,{query:n.value})]})}
function at({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,n=_(async()=>u.peek()?T(`GET /v1/records`,{query:{q:t,limit:et}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return h(y,{children:[n.length>0&&h(`p`,{class:`soft`,children:N(`find.conversations`)}),n.map(({session:e,contact:t,service:n,started:r})=>h(g,{class:`privacy-hit`,onClick:()=>K({session:e}),children:[h(`b`,{dir:`auto`,children:t.name??N(`kind.session`)}),` `,h(`span`,{class:`soft cut`,children:[L(r),` · `,D({section:`service`,name:n})]})]},e)),h(`p`,{class:`soft`,children:[N(`find.noContact`),` `,h(`a`,{href:l({view:`all`,q:t}),children:N(`find.history`)})]})]})}
var ot=6e4
;function Y(e){let t={query:{dry_run:!0},body:e,timeoutMs:ot}
,n=_(()=>T(`POST /v1/admin/erasures`,t),``)
,r=o(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var st=({verified:e,open:t,held:n})=>[N(e?`preview.verified`:`preview.unverified`),t&&N(`preview.open`),n&&N(`preview.held`)].filter(Boolean).join(`, `)
;function X({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return h(z,{problem:e.problem.value});if(!r)return h(`p`,{class:`soft`,children:N(`loading`)});let i=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!O.value).map(e=>N(e))
;return h(y,{children:[r.contacts.length>1&&h(`p`,{children:N(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&h(k,{kind:`warning`,children:N(`preview.duplicates`)}),r.duplicates?.map(e=>h(`div`,{children:h(rt,{id:e})},e)),h(`p`,{class:`soft`,children:N(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&h(B,{label:N(`preview.title`),columns:i,children:r.conversations.map(e=>{let{session:r,started:i,service:a,unit:o}=e
;return h(`tr`,{"data-session":r,children:[h(`td`,{children:h(`input`,{type:`checkbox`,"aria-label":N(`preview.includeOne`,{time:L(i)}),checked:!t.value.has(r),onChange:()=>n(r)})}),h(`td`,{children:h(V,{session:r,children:L(i)})}),h(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),h(`td`,{children:D({section:`service`,name:a})}),!O.value&&h(`td`,{children:D({section:`unit`,name:o})}),h(`td`,{children:st(e)})]},r)})})]})}
async function ct(e){let t={Authorization:`Bearer ${r.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(N(`export.interrupted`))
,i={method:`POST`,headers:t,body:JSON.stringify(e)}
,a=await fetch(new URL(`v1/admin/access-exports`,ie),i).catch(n)
;if(!a.ok)throw new b(a.status,await a.json().catch(()=>null));S(await a.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function lt({subject:e}){let t=Y(e)
,n=o(!1)
,{busy:r,error:i,run:a}=x(P)
;return h(y,{children:[h(X,{preview:t}),t.resource.data.value&&h(y,{children:[h(`label`,{class:`row`,children:[h(`input`,{type:`checkbox`,checked:n.value,onChange:()=>n.value=!n.value}),N(`export.internal`)]}),h(`div`,{class:`row`,children:[h(g,{primary:!0,icon:c,"aria-disabled":r.value,onClick:()=>void a(()=>ct({...e,exclude:t.exclude,internal:n.value})),children:N(`export.go`)}),h(`span`,{class:`soft`,role:`status`,children:r.value&&N(`export.running`)})]}),h(v,{text:i.value})]})]})}
function ut(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&N(`erasure.heldCount`,{count:o}),e.contact_held&&N(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,N(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${L(e.requested_at)} · ${M(e.requested_by)}`],[`certificate.issued`,L(e.issued_at)],[`certificate.erased`,N(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&R(s)]].filter(([,e])=>e)}
function dt({signed:e,onClose:t}){let n=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(e.certificate)
;return h(ee,{label:N(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:t,children:h(`form`,{children:[h(`h2`,{children:N(`certificate.title`)}),h(`dl`,{children:ut(n).map(([e,t])=>h(`div`,{children:[h(`dt`,{class:`soft`,children:N(e)}),h(`dd`,{children:t})]},e))}),h(`h3`,{children:N(`certificate.remains`)}),h(`ul`,{class:`admin-words`,children:n.remains.map(e=>h(`li`,{lang:re(e),children:p(e).replace(`in search_pending`,`above`)},e))}),h(`p`,{class:`soft`,children:N(`certificate.proof`)}),h(`div`,{class:`row wrap actions`,children:[h(g,{onClick:t,children:m(`form.close`)}),h(g,{icon:c,onClick:()=>S(JSON.stringify(e,null,2),`erasure-${n.request}.json`),children:N(`certificate.download`)}),h(g,{primary:!0,onClick:()=>print(),children:N(`certificate.print`)})]})]})})}
var en=async()=>S((await T(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function tn(){let e=o([])
,t=e.value.at(-1)??``
,n=_(()=>T(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:r,cursor:i}=n.data.value??{}
;I(n,r?.some(({status:e})=>e!==`complete`)??!1);
let{error:a,run:s}=x(P)
,l=o(null)
,u=async e=>{l.value=await T(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,d=[N(`reference`),N(`subject`),N(`erasure.requested`),N(`status`),N(`erasure.certificate`)]
;return h(y,{children:[h(`div`,{class:`row privacy-heading`,children:[h(`h2`,{class:`grow`,children:N(`erasure.requests`)}),h(g,{small:!0,icon:c,onClick:()=>void s(en),children:N(`erasure.key`)})]}),l.value&&h(dt,{signed:l.value,onClose:()=>l.value=null}),h(z,{problem:n.problem.value}),h(v,{text:a.value}),r?.length===0&&h(`p`,{class:`soft`,children:N(`erasure.none`)}),!!r?.length&&h(B,{label:N(`erasure.requests`),columns:d,children:r.map(e=>h(`tr`,{children:[h(`td`,{dir:`auto`,children:e.reference}),h(`td`,{children:h(H,{of:e})}),h(`td`,{children:[L(e.requested_at),h(`p`,{class:`soft small-text`,children:M(e.requested_by)})]}),h(`td`,{children:h(nn,{erasure:e})}),h(`td`,{children:e.certificates>0&&h(g,{small:!0,onClick:()=>void s(()=>u(e.id)),children:N(`erasure.certificate`)})})]},e.id))}),(t||i)&&h(`div`,{class:`row`,children:[h(g,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:N(`erasure.newer`)}),h(g,{small:!0,disabled:!i,onClick:()=>e.value=[...e.value,i??``],children:N(`erasure.older`)})]})]})}
function nn({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:i,last_error:a}}){let o=[N(`erasure.progress`,{erased:t,count:n}),r>0&&N(`erasure.heldCount`,{count:r}),i&&N(`erasure.contactHeld`)]
;return h(y,{children:[h(`b`,{role:`status`,children:N(`erasure.${e}`)}),h(`p`,{class:`soft small-text`,children:o.filter(Boolean).join(`, `)}),a&&h(`p`,{class:`error-line small-text`,children:N(`erasure.retrying`,{error:a})})]})}
function rn({subject:e,onAccepted:t}){let n=Y(e)
,r=o(!1)
,{value:i}=n.resource.data
,a=i?.contact_held||i?.conversations.some(({held:e})=>e)
;return h(y,{children:[h(X,{preview:n}),a&&h(k,{kind:`warning`,children:N(`erasure.held`)}),i&&h(`div`,{children:h(g,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>r.value=!0,children:N(`erasure.start`)})}),r.value&&h(an,{subject:e,preview:n,onAccepted:t,onClose:()=>r.value=!1})]})}
function an({subject:e,preview:{resource:t,exclude:n,count:r},onAccepted:i,onClose:a}){let[s,c]=[o(``),o(``)]
,{busy:l,error:u,run:f}=x(P)
,p=F(s.value,r)
,m=async()=>{let a={...e,exclude:n,reference:s.value.trim(),confirmed_count:r}
;await T(`POST /v1/admin/erasures`,{header:p,body:a,timeoutMs:6e4}).catch(e=>{throw e instanceof b&&e.code===`erasure_changed`&&t.load(),e}),i()
}
;return h(C,{title:N(`erasure.confirm`),action:N(`erasure.go`),disabled:l.value||c.value.trim()!==String(r),error:u.value,onSubmit:()=>void f(m),onClose:a,children:[h(`p`,{children:N(`session`in e?`erasure.conversations`:`erasure.contact`,{count:r})}),`session`in e&&h(`p`,{children:N(`erasure.oneSubject`)}),h(U,{value:s.value,onInput:e=>s.value=e}),h(d,{label:N(`erasure.type`,{count:String(r)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>c.value=e.value})]})}
var Z=[...W,`service`]
,Q=200
;function on({subject:e,onPlaced:t}){let n=o(``)
,{busy:r,error:i,run:a}=x(P)
,s=F(n.value)
,c=async()=>{let r={...e,reference:n.value.trim()}
;t((await T(`POST /v1/admin/holds`,{header:s,body:r})).already_erasing)
}
;return h(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),a(c)
},children:[h(`div`,{class:`admin-toolbar`,children:[h(`div`,{class:`grow`,children:h(U,{value:n.value,onInput:e=>n.value=e})}),h(g,{type:`submit`,primary:!0,disabled:r.value,children:N(`holds.place`)})]}),h(v,{text:i.value})]})}
function sn({hold:{id:e,reference:t},onClose:n}){let{busy:r,error:i,run:a}=x(P)
,o=async()=>{await T(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof b&&e.status===404))throw e}),n()
}
;return h(C,{title:N(`holds.releaseTitle`,{reference:s(t)}),action:N(`holds.releaseGo`),disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:n,children:h(`p`,{children:N(`holds.releaseHint`)})})}
function cn({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${N(t?`retention.finished`:`retention.running`,{time:L(t??e)})} ${N(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function ln({rules:e}){return e.length===0?h(`p`,{children:N(`retention.none`)}):h(B,{label:N(`retention.title`),columns:[N(`retention.data`),N(`retention.keep`),N(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>h(`tr`,{children:[h(`td`,{children:N(`retention.${e}`,{service:D({section:`service`,name:t})})}),h(`td`,{children:n?R(n):N(`retention.forever`)}),h(`td`,{children:r&&h(`b`,{children:N(`retention.from`,{keep:R(r.keep),time:L(r.effective_at)})})})]},`${e} ${t}`))})}
function un({now:e,onConfirm:t}){return h(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[h(k,{kind:`warning`,children:N(`retention.paused`,{time:L(e)})}),h(`div`,{class:`admin-toolbar`,children:[h(d,{label:N(`retention.today`),name:`date`,type:`date`,required:!0}),h(g,{type:`submit`,primary:!0,children:N(`retention.confirm`)})]})]})}
var dn={erasure:function(){let e=G(W)
,t=o(0)
;return h(y,{children:[h(`h2`,{children:N(`erasure.title`)}),h(`p`,{class:`soft`,children:N(`erasure.intro`)}),h(J,{kinds:W}),e&&h(rn,{subject:e,onAccepted:()=>{t.value+=1,K()
}},JSON.stringify(e)),h(tn,{},t.value)]})},export:function(){let e=G(W)
;return h(y,{children:[h(`h2`,{children:N(`export.title`)}),h(`p`,{class:`soft`,children:N(`export.intro`)}),h(J,{kinds:W}),e&&h(lt,{subject:e},JSON.stringify(e))]})},holds:function(){let e=G(Z)
,t=_(()=>T(`GET /v1/admin/holds`,{}),``)
,n=o([])
,r=o(null)
,i=e=>{n.value=e,K(),t.load()
}
,a=t.data.value?.holds
,s=o(``)
,c=s.value.trim().toLowerCase()
,l=(a??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(c)))
;return h(y,{children:[h(`h2`,{children:N(`holds.title`)}),h(`p`,{class:`soft`,children:N(`holds.intro`)}),h(J,{kinds:Z}),e&&h(on,{subject:e,onPlaced:i},JSON.stringify(e)),n.value.length>0&&h(k,{kind:`error`,children:N(`holds.tooLate`,{ids:n.value.join(`, `)})}),h(`h2`,{class:`privacy-heading`,children:N(`holds.active`)}),h(z,{problem:t.problem.value}),a?.length===0&&h(`p`,{class:`soft`,children:N(`holds.none`)}),a&&(a.length>Q||s.value)&&h(d,{type:`search`,label:N(`holds.filter`),hint:N(`holds.shown`,{shown:Math.min(l.length,Q),total:a.length}),value:s.value,onInput:({currentTarget:e})=>s.value=e.value}),l.length>0&&h(B,{label:N(`holds.active`),columns:[N(`reference`),N(`subject`),N(`holds.placed`),N(`holds.action`)],children:l.slice(0,Q).map(e=>h(`tr`,{children:[h(`td`,{dir:`auto`,children:e.reference}),h(`td`,{children:h(H,{of:e})}),h(`td`,{children:[L(e.placed_at),h(`p`,{class:`soft small-text`,children:M(e.placed_by)})]}),h(`td`,{children:h(g,{small:!0,onClick:()=>r.value=e,children:N(`holds.release`)})})]},e.id))}),r.value&&h(sn,{hold:r.value,onClose:()=>{r.value=null,t.load()
}})]})},retention:function(){let e=_(()=>T(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;I(e,n);
let{error:r,run:i}=x(P)
,a=t=>void i(()=>t().then(()=>e.load()))
;return h(y,{children:[h(`h2`,{children:N(`retention.title`)}),h(`p`,{class:`soft`,children:[N(`retention.intro`),` `,h(le,{to:{section:`privacy`},children:E(`retention.review`)})]}),h(z,{problem:e.problem.value}),t?.paused&&h(un,{now:t.now,onConfirm:e=>a(()=>T(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&h(ln,{rules:t.rules}),t&&h(y,{children:[h(`div`,{class:`row privacy-heading`,children:[h(`h2`,{class:`grow`,children:N(`retention.pass`)}),h(g,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>a(()=>T(`POST /v1/admin/retention/passes`,{})),children:N(`retention.run`)})]}),h(`p`,{role:`status`,children:t.pass?cn(t.pass):N(`retention.noPass`)})]}),h(v,{text:r.value})]})}}
,$=Object.keys(dn)
;function er(){let t=$.find(e=>e===w.value.tab)??`erasure`
,n=dn[t]
;return h(ce,{title:E(`page.privacy`),class:`privacy`,children:[h(`fieldset`,{class:`switch`,children:[h(`legend`,{class:`unseen`,children:N(`tab.label`)}),$.map(n=>h(`label`,{children:[h(`input`,{type:`radio`,name:`privacy-tab`,checked:n===t,onChange:()=>e({tab:n},{step:!0})}),N(`tab.${n}`)]},n))]}),h(n,{})]})}
export{er as default};