import{$n as e,C as t,Et as n,Fr as r,Ir as i,Jn as a,Jr as o,Lr as s,Q as c,Rr as l,Tn as u,Tt as d,Ut as f,Vr as p,Zr as m,_t as h,er as g,fr as _,ft as v,gr as ee,gt as te,mt as ne,ni as y,pt as b,s as x,ti as S,ur as re,vt as C,w,xr as ie,xt as ae,yt as T}from"./shared.js";import{I as oe,f as se,lt as E,r as D,w as O}from"./words.js";import{t as ce}from"./Sheet.js";import{t as k}from"./Notice.js";import{n as A,t as j}from"./labels.js";import{i as M}from"./Versions.js";import{t as le}from"./Link.js";var N=i({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>r(()=>import(`./privacy-de.js`),[],import.meta.url)})
,ue=1e3
,de={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function P(e){let t=e.code&&de[e.code]
;return t?N(t):ne(e)}
var F=(...e)=>({"Idempotency-Key":o(ee,e)})
;function I(e,t){S(()=>{let n=t?setTimeout(()=>void e.load(),ue):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var L=e=>new Intl.DateTimeFormat(l.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,R=e=>se({"x-kind":`duration`},e)
,z=({problem:e})=>e&&u(k,{kind:`error`,children:P(e.details)})
;function B({label:e,columns:t,children:n}){return u(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:u(`table`,{class:`admin-table`,children:[u(`thead`,{children:u(`tr`,{children:t.map(e=>u(`th`,{scope:`col`,children:e},e))})}),u(`tbody`,{children:n})]})})}
var V=({session:e,children:t})=>u(`a`,{href:c({view:`all`,open:e}),children:t})
;function H({of:{session:e,contact_id:t,service:n}}){let r=e??t
,i=u(`span`,{title:r,children:r&&!oe.value?`…${r.slice(-8)}`:r??n})
;return u(y,{children:[N(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?u(V,{session:e,children:i}):i]})}
var U=({value:e,onInput:t})=>u(n,{label:N(`reference`),hint:N(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,W=[`contact`,`session`]
,et=20
,tt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function G(e){let{contact:t,session:n,service:r}=w.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var K=(e={})=>t({contact:``,session:``,service:``,...e},{step:!0})
,q=async e=>e?(await a(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function J({kinds:e}){let t=G(e)
,n=m(null)
,r=m(!0)
;return S(()=>{r.current||n.current?.querySelector(`input.field, button`)?.focus(),r.current=!1
},[t===null]),u(`div`,{ref:n,children:t?u(nt,{subject:t}):u(it,{kinds:e})})}
function nt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=b(()=>q(t),t).data.value?.[0]
;return u(`div`,{class:`privacy-subject`,children:[u(`div`,{class:`grow`,children:[n&&u(`p`,{children:[u(`b`,{dir:`auto`,children:A(n)}),` `,j(n)]}),u(`p`,{children:u(H,{of:e})})]}),u(d,{small:!0,onClick:()=>K(),children:N(`find.change`)})]})}
function rt({id:e}){let t=b(()=>q(e),e).data.value?.[0]
;return u(d,{small:!0,onClick:()=>K({contact:e}),children:[u(`bdi`,{children:t?A(t):e}),` `,t&&u(`span`,{class:`soft`,children:j(t)})]})}
function it({kinds:e}){let t=p(`contact`)
,r=p(``)
,i=p(``)
,{data:a,problem:o}=b(()=>q(r.value),r.value)
,s=e=>{let n=String(new FormData(e).get(`subject`)).trim()
;i.value=t.value===`session`&&!tt.test(n)?N(`find.notAnId`):``,t.value===`contact`?r.value=n:i.value||K({[t.value]:n})
}
,c=t.value===`contact`?a.value:null
;return u(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(e.currentTarget)
},children:[u(`div`,{class:`admin-toolbar`,children:[u(n,{label:N(`find.kind`),choices:e.map(e=>({value:e,label:N(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),u(`div`,{class:`grow`,children:u(n,{label:N(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:i.value})}),u(d,{type:`submit`,children:N(t.value===`contact`?`find.search`:`find.select`)})]}),u(z,{problem:o.value}),u(`p`,{class:`soft`,role:`status`,children:c&&N(`find.count`,{count:c.length})}),c?.map(e=>u(d,{class:`privacy-hit`,onClick:()=>K({contact:e.contact_id}),children:[u(`b`,{dir:`auto`,children:A(e)}),` `,u(`span`,{class:`soft cut`,children:j(e)})]},e.contact_id)),c&&u(at,{query:r.value})]})}
function at({query:t}){let n=`"${t.replaceAll(`"`,` `)}"`
,r=b(async()=>e.peek()?a(`GET /v1/records`,{query:{q:n,limit:et}}):null,n).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return u(y,{children:[r.length>0&&u(`p`,{class:`soft`,children:N(`find.conversations`)}),r.map(({session:e,contact:t,service:n,started:r})=>u(d,{class:`privacy-hit`,onClick:()=>K({session:e}),children:[u(`b`,{dir:`auto`,children:t.name??N(`kind.session`)}),` `,u(`span`,{class:`soft cut`,children:[L(r),` · `,D({section:`service`,name:n})]})]},e)),u(`p`,{class:`soft`,children:[N(`find.noContact`),` `,u(`a`,{href:c({view:`all`,q:n}),children:N(`find.history`)})]})]})}
var ot=6e4
;function Y(e){let t={query:{dry_run:!0},body:e,timeoutMs:ot}
,n=b(()=>a(`POST /v1/admin/erasures`,t),``)
,r=p(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,o=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:o,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-o.length}}
var st=({verified:e,open:t,held:n})=>[N(e?`preview.verified`:`preview.unverified`),t&&N(`preview.open`),n&&N(`preview.held`)].filter(Boolean).join(`, `)
;function X({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return u(z,{problem:e.problem.value});if(!r)return u(`p`,{class:`soft`,children:N(`loading`)});let i=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!O.value).map(e=>N(e))
;return u(y,{children:[r.contacts.length>1&&u(`p`,{children:N(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&u(k,{kind:`warning`,children:N(`preview.duplicates`)}),r.duplicates?.map(e=>u(`div`,{children:u(rt,{id:e})},e)),u(`p`,{class:`soft`,children:N(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&u(B,{label:N(`preview.title`),columns:i,children:r.conversations.map(e=>{let{session:r,started:i,service:a,unit:o}=e
;return u(`tr`,{"data-session":r,children:[u(`td`,{children:u(`input`,{type:`checkbox`,"aria-label":N(`preview.includeOne`,{time:L(i)}),checked:!t.value.has(r),onChange:()=>n(r)})}),u(`td`,{children:u(V,{session:r,children:L(i)})}),u(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),u(`td`,{children:D({section:`service`,name:a})}),!O.value&&u(`td`,{children:D({section:`unit`,name:o})}),u(`td`,{children:st(e)})]},r)})})]})}
async function ct(e){let t={Authorization:`Bearer ${g.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(N(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,re),r).catch(n)
;if(!i.ok)throw new _(i.status,await i.json().catch(()=>null));x(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function lt({subject:e}){let t=Y(e)
,n=p(!1)
,{busy:r,error:i,run:a}=v(P)
;return u(y,{children:[u(X,{preview:t}),t.resource.data.value&&u(y,{children:[u(`label`,{class:`row`,children:[u(`input`,{type:`checkbox`,checked:n.value,onChange:()=>n.value=!n.value}),N(`export.internal`)]}),u(`div`,{class:`row`,children:[u(d,{primary:!0,icon:f,"aria-disabled":r.value,onClick:()=>void a(()=>ct({...e,exclude:t.exclude,internal:n.value})),children:N(`export.go`)}),u(`span`,{class:`soft`,role:`status`,children:r.value&&N(`export.running`)})]}),u(C,{text:i.value})]})]})}
function ut(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&N(`erasure.heldCount`,{count:o}),e.contact_held&&N(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,N(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${L(e.requested_at)} · ${M(e.requested_by)}`],[`certificate.issued`,L(e.issued_at)],[`certificate.erased`,N(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&R(s)]].filter(([,e])=>e)}
function dt({signed:e,onClose:t}){let n=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(e.certificate)
;return u(ae,{label:N(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:t,children:u(`form`,{children:[u(`h2`,{children:N(`certificate.title`)}),u(`dl`,{children:ut(n).map(([e,t])=>u(`div`,{children:[u(`dt`,{class:`soft`,children:N(e)}),u(`dd`,{children:t})]},e))}),u(`h3`,{children:N(`certificate.remains`)}),u(`ul`,{class:`admin-words`,children:n.remains.map(e=>u(`li`,{lang:te(e),children:h(e).replace(`in search_pending`,`above`)},e))}),u(`p`,{class:`soft`,children:N(`certificate.proof`)}),u(`div`,{class:`row wrap actions`,children:[u(d,{onClick:t,children:ie(`form.close`)}),u(d,{icon:f,onClick:()=>x(JSON.stringify(e,null,2),`erasure-${n.request}.json`),children:N(`certificate.download`)}),u(d,{primary:!0,onClick:()=>print(),children:N(`certificate.print`)})]})]})})}
var en=async()=>x((await a(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function tn(){let e=p([])
,t=e.value.at(-1)??``
,n=b(()=>a(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:r,cursor:i}=n.data.value??{}
;I(n,r?.some(({status:e})=>e!==`complete`)??!1);
let{error:o,run:s}=v(P)
,c=p(null)
,l=async e=>{c.value=await a(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,m=[N(`reference`),N(`subject`),N(`erasure.requested`),N(`status`),N(`erasure.certificate`)]
;return u(y,{children:[u(`div`,{class:`row privacy-heading`,children:[u(`h2`,{class:`grow`,children:N(`erasure.requests`)}),u(d,{small:!0,icon:f,onClick:()=>void s(en),children:N(`erasure.key`)})]}),c.value&&u(dt,{signed:c.value,onClose:()=>c.value=null}),u(z,{problem:n.problem.value}),u(C,{text:o.value}),r?.length===0&&u(`p`,{class:`soft`,children:N(`erasure.none`)}),!!r?.length&&u(B,{label:N(`erasure.requests`),columns:m,children:r.map(e=>u(`tr`,{children:[u(`td`,{dir:`auto`,children:e.reference}),u(`td`,{children:u(H,{of:e})}),u(`td`,{children:[L(e.requested_at),u(`p`,{class:`soft small-text`,children:M(e.requested_by)})]}),u(`td`,{children:u(nn,{erasure:e})}),u(`td`,{children:e.certificates>0&&u(d,{small:!0,onClick:()=>void s(()=>l(e.id)),children:N(`erasure.certificate`)})})]},e.id))}),(t||i)&&u(`div`,{class:`row`,children:[u(d,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:N(`erasure.newer`)}),u(d,{small:!0,disabled:!i,onClick:()=>e.value=[...e.value,i??``],children:N(`erasure.older`)})]})]})}
function nn({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:i,last_error:a}}){let o=[N(`erasure.progress`,{erased:t,count:n}),r>0&&N(`erasure.heldCount`,{count:r}),i&&N(`erasure.contactHeld`)]
;return u(y,{children:[u(`b`,{role:`status`,children:N(`erasure.${e}`)}),u(`p`,{class:`soft small-text`,children:o.filter(Boolean).join(`, `)}),a&&u(`p`,{class:`error-line small-text`,children:N(`erasure.retrying`,{error:a})})]})}
function rn({subject:e,onAccepted:t}){let n=Y(e)
,r=p(!1)
,{value:i}=n.resource.data
,a=i?.contact_held||i?.conversations.some(({held:e})=>e)
;return u(y,{children:[u(X,{preview:n}),a&&u(k,{kind:`warning`,children:N(`erasure.held`)}),i&&u(`div`,{children:u(d,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>r.value=!0,children:N(`erasure.start`)})}),r.value&&u(an,{subject:e,preview:n,onAccepted:t,onClose:()=>r.value=!1})]})}
function an({subject:e,preview:{resource:t,exclude:r,count:i},onAccepted:o,onClose:s}){let[c,l]=[p(``),p(``)]
,{busy:d,error:f,run:m}=v(P)
,h=F(c.value,i)
,g=async()=>{let n={...e,exclude:r,reference:c.value.trim(),confirmed_count:i}
;await a(`POST /v1/admin/erasures`,{header:h,body:n,timeoutMs:6e4}).catch(e=>{throw e instanceof _&&e.code===`erasure_changed`&&t.load(),e}),o()
}
;return u(T,{title:N(`erasure.confirm`),action:N(`erasure.go`),disabled:d.value||l.value.trim()!==String(i),error:f.value,onSubmit:()=>void m(g),onClose:s,children:[u(`p`,{children:N(`session`in e?`erasure.conversations`:`erasure.contact`,{count:i})}),`session`in e&&u(`p`,{children:N(`erasure.oneSubject`)}),u(U,{value:c.value,onInput:e=>c.value=e}),u(n,{label:N(`erasure.type`,{count:String(i)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>l.value=e.value})]})}
var Z=[...W,`service`]
,Q=200
;function on({subject:e,onPlaced:t}){let n=p(``)
,{busy:r,error:i,run:o}=v(P)
,s=F(n.value)
,c=async()=>{let r={...e,reference:n.value.trim()}
;t((await a(`POST /v1/admin/holds`,{header:s,body:r})).already_erasing)
}
;return u(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),o(c)
},children:[u(`div`,{class:`admin-toolbar`,children:[u(`div`,{class:`grow`,children:u(U,{value:n.value,onInput:e=>n.value=e})}),u(d,{type:`submit`,primary:!0,disabled:r.value,children:N(`holds.place`)})]}),u(C,{text:i.value})]})}
function sn({hold:{id:e,reference:t},onClose:n}){let{busy:r,error:i,run:o}=v(P)
,c=async()=>{await a(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof _&&e.status===404))throw e}),n()
}
;return u(T,{title:N(`holds.releaseTitle`,{reference:s(t)}),action:N(`holds.releaseGo`),disabled:r.value,error:i.value,onSubmit:()=>void o(c),onClose:n,children:u(`p`,{children:N(`holds.releaseHint`)})})}
function cn({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${N(t?`retention.finished`:`retention.running`,{time:L(t??e)})} ${N(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function ln({rules:e}){return e.length===0?u(`p`,{children:N(`retention.none`)}):u(B,{label:N(`retention.title`),columns:[N(`retention.data`),N(`retention.keep`),N(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>u(`tr`,{children:[u(`td`,{children:N(`retention.${e}`,{service:D({section:`service`,name:t})})}),u(`td`,{children:n?R(n):N(`retention.forever`)}),u(`td`,{children:r&&u(`b`,{children:N(`retention.from`,{keep:R(r.keep),time:L(r.effective_at)})})})]},`${e} ${t}`))})}
function un({now:e,onConfirm:t}){return u(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[u(k,{kind:`warning`,children:N(`retention.paused`,{time:L(e)})}),u(`div`,{class:`admin-toolbar`,children:[u(n,{label:N(`retention.today`),name:`date`,type:`date`,required:!0}),u(d,{type:`submit`,primary:!0,children:N(`retention.confirm`)})]})]})}
var $={erasure:function(){let e=G(W)
,t=p(0)
;return u(y,{children:[u(`h2`,{children:N(`erasure.title`)}),u(`p`,{class:`soft`,children:N(`erasure.intro`)}),u(J,{kinds:W}),e&&u(rn,{subject:e,onAccepted:()=>{t.value+=1,K()
}},JSON.stringify(e)),u(tn,{},t.value)]})},export:function(){let e=G(W)
;return u(y,{children:[u(`h2`,{children:N(`export.title`)}),u(`p`,{class:`soft`,children:N(`export.intro`)}),u(J,{kinds:W}),e&&u(lt,{subject:e},JSON.stringify(e))]})},holds:function(){let e=G(Z)
,t=b(()=>a(`GET /v1/admin/holds`,{}),``)
,r=p([])
,i=p(null)
,o=e=>{r.value=e,K(),t.load()
}
,s=t.data.value?.holds
,c=p(``)
,l=c.value.trim().toLowerCase()
,f=(s??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(l)))
;return u(y,{children:[u(`h2`,{children:N(`holds.title`)}),u(`p`,{class:`soft`,children:N(`holds.intro`)}),u(J,{kinds:Z}),e&&u(on,{subject:e,onPlaced:o},JSON.stringify(e)),r.value.length>0&&u(k,{kind:`error`,children:N(`holds.tooLate`,{ids:r.value.join(`, `)})}),u(`h2`,{class:`privacy-heading`,children:N(`holds.active`)}),u(z,{problem:t.problem.value}),s?.length===0&&u(`p`,{class:`soft`,children:N(`holds.none`)}),s&&(s.length>Q||c.value)&&u(n,{type:`search`,label:N(`holds.filter`),hint:N(`holds.shown`,{shown:Math.min(f.length,Q),total:s.length}),value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),f.length>0&&u(B,{label:N(`holds.active`),columns:[N(`reference`),N(`subject`),N(`holds.placed`),N(`holds.action`)],children:f.slice(0,Q).map(e=>u(`tr`,{children:[u(`td`,{dir:`auto`,children:e.reference}),u(`td`,{children:u(H,{of:e})}),u(`td`,{children:[L(e.placed_at),u(`p`,{class:`soft small-text`,children:M(e.placed_by)})]}),u(`td`,{children:u(d,{small:!0,onClick:()=>i.value=e,children:N(`holds.release`)})})]},e.id))}),i.value&&u(sn,{hold:i.value,onClose:()=>{i.value=null,t.load()
}})]})},retention:function(){let e=b(()=>a(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;I(e,n);
let{error:r,run:i}=v(P)
,o=t=>void i(()=>t().then(()=>e.load()))
;return u(y,{children:[u(`h2`,{children:N(`retention.title`)}),u(`p`,{class:`soft`,children:[N(`retention.intro`),` `,u(le,{to:{section:`privacy`},children:E(`retention.review`)})]}),u(z,{problem:e.problem.value}),t?.paused&&u(un,{now:t.now,onConfirm:e=>o(()=>a(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&u(ln,{rules:t.rules}),t&&u(y,{children:[u(`div`,{class:`row privacy-heading`,children:[u(`h2`,{class:`grow`,children:N(`retention.pass`)}),u(d,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>o(()=>a(`POST /v1/admin/retention/passes`,{})),children:N(`retention.run`)})]}),u(`p`,{role:`status`,children:t.pass?cn(t.pass):N(`retention.noPass`)})]}),u(C,{text:r.value})]})}}
,dn=Object.keys($)
;function er(){let e=dn.find(e=>e===w.value.tab)??`erasure`
,n=$[e]
;return u(ce,{title:E(`page.privacy`),class:`privacy`,children:[u(`fieldset`,{class:`switch`,children:[u(`legend`,{class:`unseen`,children:N(`tab.label`)}),dn.map(n=>u(`label`,{children:[u(`input`,{type:`radio`,name:`privacy-tab`,checked:n===e,onChange:()=>t({tab:n},{step:!0})}),N(`tab.${n}`)]},n))]}),u(n,{})]})}
export{er as default};