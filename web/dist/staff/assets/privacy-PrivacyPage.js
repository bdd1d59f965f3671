import{Dt as e,Fn as t,Gn as n,I as r,Ir as i,Lr as a,Mr as o,Pn as s,Q as c,Sr as l,X as u,Z as d,Zn as f,_r as p,at as m,b as h,et as ee,gr as te,kn as g,kr as ne,ln as _,lt as v,nr as re,nt as y,qn as b,rt as x,s as S,tt as ie,ut as C,vr as ae,y as w,yr as oe}from"./shared.js";import{I as se,f as ce,lt as T,r as E,w as D}from"./words.js";import{t as le}from"./Sheet.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as ue}from"./Link.js";var M=p({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>te(()=>import(`./privacy-de.js`),[],import.meta.url)})
,de=1e3
,et={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function N(e){let t=e.code&&et[e.code]
;return t?M(t):c(e)}
var P=(...e)=>({"Idempotency-Key":ne(f,e)})
;function F(e,t){i(()=>{let n=t?setTimeout(()=>void e.load(),de):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(oe.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&_(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:t,children:n}){return _(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:_(`table`,{class:`admin-table`,children:[_(`thead`,{children:_(`tr`,{children:t.map(e=>_(`th`,{scope:`col`,children:e},e))})}),_(`tbody`,{children:n})]})})}
var B=({session:e,children:t})=>_(`a`,{href:r({view:`all`,open:e}),children:t})
;function V({of:{session:e,contact_id:t,service:n}}){let r=e??t
,i=_(`span`,{title:r,children:r&&!se.value?`…${r.slice(-8)}`:r??n})
;return _(a,{children:[M(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?_(B,{session:e,children:i}):i]})}
var H=({value:e,onInput:t})=>_(C,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,U=[`contact`,`session`]
,tt=20
,nt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(e){let{contact:t,session:n,service:r}=h.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var G=(e={})=>w({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await g(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:e}){let t=W(e)
,n=o(null)
,r=o(!0)
;return i(()=>{r.current||n.current?.querySelector(`input.field, button`)?.focus(),r.current=!1
},[t===null]),_(`div`,{ref:n,children:t?_(rt,{subject:t}):_(at,{kinds:e})})}
function rt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=d(()=>K(t),t).data.value?.[0]
;return _(`div`,{class:`privacy-subject`,children:[_(`div`,{class:`grow`,children:[n&&_(`p`,{children:[_(`b`,{dir:`auto`,children:k(n)}),` `,A(n)]}),_(`p`,{children:_(V,{of:e})})]}),_(v,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function it({id:e}){let t=d(()=>K(e),e).data.value?.[0]
;return _(v,{small:!0,onClick:()=>G({contact:e}),children:[_(`bdi`,{children:t?k(t):e}),` `,t&&_(`span`,{class:`soft`,children:A(t)})]})}
function at({kinds:e}){let t=l(`contact`)
,n=l(``)
,r=l(``)
,{data:i,problem:a}=d(()=>K(n.value),n.value)
,o=e=>{let i=String(new FormData(e).get(`subject`)).trim()
;r.value=t.value===`session`&&!nt.test(i)?M(`find.notAnId`):``,t.value===`contact`?n.value=i:r.value||G({[t.value]:i})
}
,s=t.value===`contact`?i.value:null
;return _(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),o(e.currentTarget)
},children:[_(`div`,{class:`admin-toolbar`,children:[_(C,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),_(`div`,{class:`grow`,children:_(C,{label:M(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:r.value})}),_(v,{type:`submit`,children:M(t.value===`contact`?`find.search`:`find.select`)})]}),_(R,{problem:a.value}),_(`p`,{class:`soft`,role:`status`,children:s&&M(`find.count`,{count:s.length})}),s?.map(e=>_(v,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[_(`b`,{dir:`auto`,children:k(e)}),` `,_(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),s&&_(ot,{query:n.value})]})}
function ot({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,n=d(async()=>s.peek()?g(`GET /v1/records`,{query:{q:t,limit:tt}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return _(a,{children:[n.length>0&&_(`p`,{class:`soft`,children:M(`find.conversations`)}),n.map(({session:e,contact:t,service:n,started:r})=>_(v,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[_(`b`,{dir:`auto`,children:t.name??M(`kind.session`)}),` `,_(`span`,{class:`soft cut`,children:[I(r),` · `,E({section:`service`,name:n})]})]},e)),_(`p`,{class:`soft`,children:[M(`find.noContact`),` `,_(`a`,{href:r({view:`all`,q:t}),children:M(`find.history`)})]})]})}
var st=6e4
;function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:st}
,n=d(()=>g(`POST /v1/admin/erasures`,t),``)
,r=l(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var ct=({verified:e,open:t,held:n})=>[M(e?`preview.verified`:`preview.unverified`),t&&M(`preview.open`),n&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return _(R,{problem:e.problem.value});if(!r)return _(`p`,{class:`soft`,children:M(`loading`)});let i=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!D.value).map(e=>M(e))
;return _(a,{children:[r.contacts.length>1&&_(`p`,{children:M(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&_(O,{kind:`warning`,children:M(`preview.duplicates`)}),r.duplicates?.map(e=>_(`div`,{children:_(it,{id:e})},e)),_(`p`,{class:`soft`,children:M(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&_(z,{label:M(`preview.title`),columns:i,children:r.conversations.map(e=>{let{session:r,started:i,service:a,unit:o}=e
;return _(`tr`,{"data-session":r,children:[_(`td`,{children:_(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(i)}),checked:!t.value.has(r),onChange:()=>n(r)})}),_(`td`,{children:_(B,{session:r,children:I(i)})}),_(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),_(`td`,{children:E({section:`service`,name:a})}),!D.value&&_(`td`,{children:E({section:`unit`,name:o})}),_(`td`,{children:ct(e)})]},r)})})]})}
async function lt(e){let r={Authorization:`Bearer ${t.peek()?.token??``}`,"Content-Type":`application/json`}
,i=()=>Promise.reject(M(`export.interrupted`))
,a={method:`POST`,headers:r,body:JSON.stringify(e)}
,o=await fetch(new URL(`v1/admin/access-exports`,n),a).catch(i)
;if(!o.ok)throw new b(o.status,await o.json().catch(()=>null));S(await o.blob().catch(i),`access-export-${e.contact_id??e.session}.zip`)
}
function ut({subject:t}){let n=J(t)
,r=l(!1)
,{busy:i,error:o,run:s}=u(N)
;return _(a,{children:[_(Y,{preview:n}),n.resource.data.value&&_(a,{children:[_(`label`,{class:`row`,children:[_(`input`,{type:`checkbox`,checked:r.value,onChange:()=>r.value=!r.value}),M(`export.internal`)]}),_(`div`,{class:`row`,children:[_(v,{primary:!0,icon:e,"aria-disabled":i.value,onClick:()=>void s(()=>lt({...t,exclude:n.exclude,internal:r.value})),children:M(`export.go`)}),_(`span`,{class:`soft`,role:`status`,children:i.value&&M(`export.running`)})]}),_(y,{text:o.value})]})]})}
function dt(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&L(s)]].filter(([,e])=>e)}
function en({signed:t,onClose:n}){let r=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(t.certificate)
;return _(m,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:n,children:_(`form`,{children:[_(`h2`,{children:M(`certificate.title`)}),_(`dl`,{children:dt(r).map(([e,t])=>_(`div`,{children:[_(`dt`,{class:`soft`,children:M(e)}),_(`dd`,{children:t})]},e))}),_(`h3`,{children:M(`certificate.remains`)}),_(`ul`,{class:`admin-words`,children:r.remains.map(e=>_(`li`,{lang:ee(e),children:ie(e).replace(`in search_pending`,`above`)},e))}),_(`p`,{class:`soft`,children:M(`certificate.proof`)}),_(`div`,{class:`row wrap actions`,children:[_(v,{onClick:n,children:re(`form.close`)}),_(v,{icon:e,onClick:()=>S(JSON.stringify(t,null,2),`erasure-${r.request}.json`),children:M(`certificate.download`)}),_(v,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var tn=async()=>S((await g(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function nn(){let t=l([])
,n=t.value.at(-1)??``
,r=d(()=>g(`GET /v1/admin/erasures`,{query:{cursor:n}}),n)
,{erasures:i,cursor:o}=r.data.value??{}
;F(r,i?.some(({status:e})=>e!==`complete`)??!1);
let{error:s,run:c}=u(N)
,f=l(null)
,p=async e=>{f.value=await g(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,m=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return _(a,{children:[_(`div`,{class:`row privacy-heading`,children:[_(`h2`,{class:`grow`,children:M(`erasure.requests`)}),_(v,{small:!0,icon:e,onClick:()=>void c(tn),children:M(`erasure.key`)})]}),f.value&&_(en,{signed:f.value,onClose:()=>f.value=null}),_(R,{problem:r.problem.value}),_(y,{text:s.value}),i?.length===0&&_(`p`,{class:`soft`,children:M(`erasure.none`)}),!!i?.length&&_(z,{label:M(`erasure.requests`),columns:m,children:i.map(e=>_(`tr`,{children:[_(`td`,{dir:`auto`,children:e.reference}),_(`td`,{children:_(V,{of:e})}),_(`td`,{children:[I(e.requested_at),_(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),_(`td`,{children:_(rn,{erasure:e})}),_(`td`,{children:e.certificates>0&&_(v,{small:!0,onClick:()=>void c(()=>p(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(n||o)&&_(`div`,{class:`row`,children:[_(v,{small:!0,disabled:!n,onClick:()=>t.value=t.value.slice(0,-1),children:M(`erasure.newer`)}),_(v,{small:!0,disabled:!o,onClick:()=>t.value=[...t.value,o??``],children:M(`erasure.older`)})]})]})}
function rn({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:i,last_error:o}}){let s=[M(`erasure.progress`,{erased:t,count:n}),r>0&&M(`erasure.heldCount`,{count:r}),i&&M(`erasure.contactHeld`)]
;return _(a,{children:[_(`b`,{role:`status`,children:M(`erasure.${e}`)}),_(`p`,{class:`soft small-text`,children:s.filter(Boolean).join(`, `)}),o&&_(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:o})})]})}
function an({subject:e,onAccepted:t}){let n=J(e)
,r=l(!1)
,{value:i}=n.resource.data
,o=i?.contact_held||i?.conversations.some(({held:e})=>e)
;return _(a,{children:[_(Y,{preview:n}),o&&_(O,{kind:`warning`,children:M(`erasure.held`)}),i&&_(`div`,{children:_(v,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>r.value=!0,children:M(`erasure.start`)})}),r.value&&_(on,{subject:e,preview:n,onAccepted:t,onClose:()=>r.value=!1})]})}
function on({subject:e,preview:{resource:t,exclude:n,count:r},onAccepted:i,onClose:a}){let[o,s]=[l(``),l(``)]
,{busy:c,error:d,run:f}=u(N)
,p=P(o.value,r)
,m=async()=>{let a={...e,exclude:n,reference:o.value.trim(),confirmed_count:r}
;await g(`POST /v1/admin/erasures`,{header:p,body:a,timeoutMs:6e4}).catch(e=>{throw e instanceof b&&e.code===`erasure_changed`&&t.load(),e}),i()
}
;return _(x,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:c.value||s.value.trim()!==String(r),error:d.value,onSubmit:()=>void f(m),onClose:a,children:[_(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:r})}),`session`in e&&_(`p`,{children:M(`erasure.oneSubject`)}),_(H,{value:o.value,onInput:e=>o.value=e}),_(C,{label:M(`erasure.type`,{count:String(r)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>s.value=e.value})]})}
var X=[...U,`service`]
,Z=200
;function sn({subject:e,onPlaced:t}){let n=l(``)
,{busy:r,error:i,run:a}=u(N)
,o=P(n.value)
,s=async()=>{let r={...e,reference:n.value.trim()}
;t((await g(`POST /v1/admin/holds`,{header:o,body:r})).already_erasing)
}
;return _(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),a(s)
},children:[_(`div`,{class:`admin-toolbar`,children:[_(`div`,{class:`grow`,children:_(H,{value:n.value,onInput:e=>n.value=e})}),_(v,{type:`submit`,primary:!0,disabled:r.value,children:M(`holds.place`)})]}),_(y,{text:i.value})]})}
function cn({hold:{id:e,reference:t},onClose:n}){let{busy:r,error:i,run:a}=u(N)
,o=async()=>{await g(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof b&&e.status===404))throw e}),n()
}
;return _(x,{title:M(`holds.releaseTitle`,{reference:ae(t)}),action:M(`holds.releaseGo`),disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:n,children:_(`p`,{children:M(`holds.releaseHint`)})})}
function ln({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function un({rules:e}){return e.length===0?_(`p`,{children:M(`retention.none`)}):_(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>_(`tr`,{children:[_(`td`,{children:M(`retention.${e}`,{service:E({section:`service`,name:t})})}),_(`td`,{children:n?L(n):M(`retention.forever`)}),_(`td`,{children:r&&_(`b`,{children:M(`retention.from`,{keep:L(r.keep),time:I(r.effective_at)})})})]},`${e} ${t}`))})}
function dn({now:e,onConfirm:t}){return _(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[_(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),_(`div`,{class:`admin-toolbar`,children:[_(C,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),_(v,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=W(U)
,t=l(0)
;return _(a,{children:[_(`h2`,{children:M(`erasure.title`)}),_(`p`,{class:`soft`,children:M(`erasure.intro`)}),_(q,{kinds:U}),e&&_(an,{subject:e,onAccepted:()=>{t.value+=1,G()
}},JSON.stringify(e)),_(nn,{},t.value)]})},export:function(){let e=W(U)
;return _(a,{children:[_(`h2`,{children:M(`export.title`)}),_(`p`,{class:`soft`,children:M(`export.intro`)}),_(q,{kinds:U}),e&&_(ut,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,t=d(()=>g(`GET /v1/admin/holds`,{}),``)
,n=l([])
,r=l(null)
,i=e=>{n.value=e,G(),t.load()
}
,o=t.data.value?.holds
,s=l(``)
,c=s.value.trim().toLowerCase()
,u=(o??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(c)))
;return _(a,{children:[_(`h2`,{children:M(`holds.title`)}),_(`p`,{class:`soft`,children:M(`holds.intro`)}),_(q,{kinds:X}),e&&_(sn,{subject:e,onPlaced:i},JSON.stringify(e)),n.value.length>0&&_(O,{kind:`error`,children:M(`holds.tooLate`,{ids:n.value.join(`, `)})}),_(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),_(R,{problem:t.problem.value}),o?.length===0&&_(`p`,{class:`soft`,children:M(`holds.none`)}),o&&(o.length>Z||s.value)&&_(C,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(u.length,Z),total:o.length}),value:s.value,onInput:({currentTarget:e})=>s.value=e.value}),u.length>0&&_(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:u.slice(0,Z).map(e=>_(`tr`,{children:[_(`td`,{dir:`auto`,children:e.reference}),_(`td`,{children:_(V,{of:e})}),_(`td`,{children:[I(e.placed_at),_(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),_(`td`,{children:_(v,{small:!0,onClick:()=>r.value=e,children:M(`holds.release`)})})]},e.id))}),r.value&&_(cn,{hold:r.value,onClose:()=>{r.value=null,t.load()
}})]})},retention:function(){let e=d(()=>g(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;F(e,n);
let{error:r,run:i}=u(N)
,o=t=>void i(()=>t().then(()=>e.load()))
;return _(a,{children:[_(`h2`,{children:M(`retention.title`)}),_(`p`,{class:`soft`,children:[M(`retention.intro`),` `,_(ue,{to:{section:`privacy`},children:T(`retention.review`)})]}),_(R,{problem:e.problem.value}),t?.paused&&_(dn,{now:t.now,onConfirm:e=>o(()=>g(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&_(un,{rules:t.rules}),t&&_(a,{children:[_(`div`,{class:`row privacy-heading`,children:[_(`h2`,{class:`grow`,children:M(`retention.pass`)}),_(v,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>o(()=>g(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),_(`p`,{role:`status`,children:t.pass?ln(t.pass):M(`retention.noPass`)})]}),_(y,{text:r.value})]})}}
,$=Object.keys(Q)
;function er(){let e=$.find(e=>e===h.value.tab)??`erasure`
,t=Q[e]
;return _(le,{title:T(`page.privacy`),class:`privacy`,children:[_(`fieldset`,{class:`switch`,children:[_(`legend`,{class:`unseen`,children:M(`tab.label`)}),$.map(t=>_(`label`,{children:[_(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>w({tab:t},{step:!0})}),M(`tab.${t}`)]},t))]}),_(t,{})]})}
export{er as default};