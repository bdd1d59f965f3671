import{$n as e,Ct as t,Fr as n,Ir as r,Jn as i,Jr as a,Lr as o,Rr as s,S as c,Vr as l,Vt as u,X as d,Zr as f,_t as p,dt as m,er as h,fr as g,ft as ee,gr as te,gt as _,ht as ne,mt as re,ni as v,s as y,ti as b,ur as ie,ut as x,wn as S,wt as C,x as w,xr as ae,yt as oe}from"./shared.js";import{I as se,f as ce,lt as T,r as E,w as D}from"./words.js";import{t as le}from"./Sheet.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as ue}from"./Link.js";var M=r({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>n(()=>import(`./privacy-de.js`),[],import.meta.url)})
,de=1e3
,et={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function N(e){let t=e.code&&et[e.code]
;return t?M(t):ee(e)}
var P=(...e)=>({"Idempotency-Key":a(te,e)})
;function F(e,t){b(()=>{let n=t?setTimeout(()=>void e.load(),de):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(s.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&S(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:t,children:n}){return S(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:S(`table`,{class:`admin-table`,children:[S(`thead`,{children:S(`tr`,{children:t.map(e=>S(`th`,{scope:`col`,children:e},e))})}),S(`tbody`,{children:n})]})})}
var B=({session:e,children:t})=>S(`a`,{href:d({view:`all`,open:e}),children:t})
;function V({of:{session:e,contact_id:t,service:n}}){let r=e??t
,i=S(`span`,{title:r,children:r&&!se.value?`…${r.slice(-8)}`:r??n})
;return S(v,{children:[M(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?S(B,{session:e,children:i}):i]})}
var H=({value:e,onInput:t})=>S(C,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,U=[`contact`,`session`]
,tt=20
,nt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(e){let{contact:t,session:n,service:r}=c.value
;return t?{contact_id:t}:n?{session:n}:r&&e.includes(`service`)?{service:r}:null}
var G=(e={})=>w({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await i(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:e}){let t=W(e)
,n=f(null)
,r=f(!0)
;return b(()=>{r.current||n.current?.querySelector(`input.field, button`)?.focus(),r.current=!1
},[t===null]),S(`div`,{ref:n,children:t?S(rt,{subject:t}):S(at,{kinds:e})})}
function rt({subject:e}){let n=`contact_id`in e?e.contact_id:``
,r=m(()=>K(n),n).data.value?.[0]
;return S(`div`,{class:`privacy-subject`,children:[S(`div`,{class:`grow`,children:[r&&S(`p`,{children:[S(`b`,{dir:`auto`,children:k(r)}),` `,A(r)]}),S(`p`,{children:S(V,{of:e})})]}),S(t,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function it({id:e}){let n=m(()=>K(e),e).data.value?.[0]
;return S(t,{small:!0,onClick:()=>G({contact:e}),children:[S(`bdi`,{children:n?k(n):e}),` `,n&&S(`span`,{class:`soft`,children:A(n)})]})}
function at({kinds:e}){let n=l(`contact`)
,r=l(``)
,i=l(``)
,{data:a,problem:o}=m(()=>K(r.value),r.value)
,s=e=>{let t=String(new FormData(e).get(`subject`)).trim()
;i.value=n.value===`session`&&!nt.test(t)?M(`find.notAnId`):``,n.value===`contact`?r.value=t:i.value||G({[n.value]:t})
}
,c=n.value===`contact`?a.value:null
;return S(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(e.currentTarget)
},children:[S(`div`,{class:`admin-toolbar`,children:[S(C,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:n.value,onChange:({currentTarget:e})=>n.value=e.value}),S(`div`,{class:`grow`,children:S(C,{label:M(`find.${n.value}`),name:`subject`,required:!0,autocomplete:`off`,error:i.value})}),S(t,{type:`submit`,children:M(n.value===`contact`?`find.search`:`find.select`)})]}),S(R,{problem:o.value}),S(`p`,{class:`soft`,role:`status`,children:c&&M(`find.count`,{count:c.length})}),c?.map(e=>S(t,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[S(`b`,{dir:`auto`,children:k(e)}),` `,S(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),c&&S(ot,{query:r.value})]})}
function ot({query:n}){let r=`"${n.replaceAll(`"`,` `)}"`
,a=m(async()=>e.peek()?i(`GET /v1/records`,{query:{q:r,limit:tt}}):null,r).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return S(v,{children:[a.length>0&&S(`p`,{class:`soft`,children:M(`find.conversations`)}),a.map(({session:e,contact:n,service:r,started:i})=>S(t,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[S(`b`,{dir:`auto`,children:n.name??M(`kind.session`)}),` `,S(`span`,{class:`soft cut`,children:[I(i),` · `,E({section:`service`,name:r})]})]},e)),S(`p`,{class:`soft`,children:[M(`find.noContact`),` `,S(`a`,{href:d({view:`all`,q:r}),children:M(`find.history`)})]})]})}
var st=6e4
;function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:st}
,n=m(()=>i(`POST /v1/admin/erasures`,t),``)
,r=l(new Set)
,a=n.data.value?.conversations.map(({session:e})=>e)??[]
,o=a.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:o,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:a.length-o.length}}
var ct=({verified:e,open:t,held:n})=>[M(e?`preview.verified`:`preview.unverified`),t&&M(`preview.open`),n&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return S(R,{problem:e.problem.value});if(!r)return S(`p`,{class:`soft`,children:M(`loading`)});let i=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!D.value).map(e=>M(e))
;return S(v,{children:[r.contacts.length>1&&S(`p`,{children:M(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&S(O,{kind:`warning`,children:M(`preview.duplicates`)}),r.duplicates?.map(e=>S(`div`,{children:S(it,{id:e})},e)),S(`p`,{class:`soft`,children:M(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&S(z,{label:M(`preview.title`),columns:i,children:r.conversations.map(e=>{let{session:r,started:i,service:a,unit:o}=e
;return S(`tr`,{"data-session":r,children:[S(`td`,{children:S(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(i)}),checked:!t.value.has(r),onChange:()=>n(r)})}),S(`td`,{children:S(B,{session:r,children:I(i)})}),S(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),S(`td`,{children:E({section:`service`,name:a})}),!D.value&&S(`td`,{children:E({section:`unit`,name:o})}),S(`td`,{children:ct(e)})]},r)})})]})}
async function lt(e){let t={Authorization:`Bearer ${h.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(M(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,ie),r).catch(n)
;if(!i.ok)throw new g(i.status,await i.json().catch(()=>null));y(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function ut({subject:e}){let n=J(e)
,r=l(!1)
,{busy:i,error:a,run:o}=x(N)
;return S(v,{children:[S(Y,{preview:n}),n.resource.data.value&&S(v,{children:[S(`label`,{class:`row`,children:[S(`input`,{type:`checkbox`,checked:r.value,onChange:()=>r.value=!r.value}),M(`export.internal`)]}),S(`div`,{class:`row`,children:[S(t,{primary:!0,icon:u,"aria-disabled":i.value,onClick:()=>void o(()=>lt({...e,exclude:n.exclude,internal:r.value})),children:M(`export.go`)}),S(`span`,{class:`soft`,role:`status`,children:i.value&&M(`export.running`)})]}),S(_,{text:a.value})]})]})}
function dt(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&L(s)]].filter(([,e])=>e)}
function en({signed:e,onClose:n}){let r=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(e.certificate)
;return S(oe,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:n,children:S(`form`,{children:[S(`h2`,{children:M(`certificate.title`)}),S(`dl`,{children:dt(r).map(([e,t])=>S(`div`,{children:[S(`dt`,{class:`soft`,children:M(e)}),S(`dd`,{children:t})]},e))}),S(`h3`,{children:M(`certificate.remains`)}),S(`ul`,{class:`admin-words`,children:r.remains.map(e=>S(`li`,{lang:re(e),children:ne(e).replace(`in search_pending`,`above`)},e))}),S(`p`,{class:`soft`,children:M(`certificate.proof`)}),S(`div`,{class:`row wrap actions`,children:[S(t,{onClick:n,children:ae(`form.close`)}),S(t,{icon:u,onClick:()=>y(JSON.stringify(e,null,2),`erasure-${r.request}.json`),children:M(`certificate.download`)}),S(t,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var tn=async()=>y((await i(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function nn(){let e=l([])
,n=e.value.at(-1)??``
,r=m(()=>i(`GET /v1/admin/erasures`,{query:{cursor:n}}),n)
,{erasures:a,cursor:o}=r.data.value??{}
;F(r,a?.some(({status:e})=>e!==`complete`)??!1);
let{error:s,run:c}=x(N)
,d=l(null)
,f=async e=>{d.value=await i(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,p=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return S(v,{children:[S(`div`,{class:`row privacy-heading`,children:[S(`h2`,{class:`grow`,children:M(`erasure.requests`)}),S(t,{small:!0,icon:u,onClick:()=>void c(tn),children:M(`erasure.key`)})]}),d.value&&S(en,{signed:d.value,onClose:()=>d.value=null}),S(R,{problem:r.problem.value}),S(_,{text:s.value}),a?.length===0&&S(`p`,{class:`soft`,children:M(`erasure.none`)}),!!a?.length&&S(z,{label:M(`erasure.requests`),columns:p,children:a.map(e=>S(`tr`,{children:[S(`td`,{dir:`auto`,children:e.reference}),S(`td`,{children:S(V,{of:e})}),S(`td`,{children:[I(e.requested_at),S(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),S(`td`,{children:S(rn,{erasure:e})}),S(`td`,{children:e.certificates>0&&S(t,{small:!0,onClick:()=>void c(()=>f(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(n||o)&&S(`div`,{class:`row`,children:[S(t,{small:!0,disabled:!n,onClick:()=>e.value=e.value.slice(0,-1),children:M(`erasure.newer`)}),S(t,{small:!0,disabled:!o,onClick:()=>e.value=[...e.value,o??``],children:M(`erasure.older`)})]})]})}
function rn({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:i,last_error:a}}){let o=[M(`erasure.progress`,{erased:t,count:n}),r>0&&M(`erasure.heldCount`,{count:r}),i&&M(`erasure.contactHeld`)]
;return S(v,{children:[S(`b`,{role:`status`,children:M(`erasure.${e}`)}),S(`p`,{class:`soft small-text`,children:o.filter(Boolean).join(`, `)}),a&&S(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:a})})]})}
function an({subject:e,onAccepted:n}){let r=J(e)
,i=l(!1)
,{value:a}=r.resource.data
,o=a?.contact_held||a?.conversations.some(({held:e})=>e)
;return S(v,{children:[S(Y,{preview:r}),o&&S(O,{kind:`warning`,children:M(`erasure.held`)}),a&&S(`div`,{children:S(t,{primary:!0,disabled:r.count===0&&`session`in e,onClick:()=>i.value=!0,children:M(`erasure.start`)})}),i.value&&S(on,{subject:e,preview:r,onAccepted:n,onClose:()=>i.value=!1})]})}
function on({subject:e,preview:{resource:t,exclude:n,count:r},onAccepted:a,onClose:o}){let[s,c]=[l(``),l(``)]
,{busy:u,error:d,run:f}=x(N)
,m=P(s.value,r)
,h=async()=>{let o={...e,exclude:n,reference:s.value.trim(),confirmed_count:r}
;await i(`POST /v1/admin/erasures`,{header:m,body:o,timeoutMs:6e4}).catch(e=>{throw e instanceof g&&e.code===`erasure_changed`&&t.load(),e}),a()
}
;return S(p,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:u.value||c.value.trim()!==String(r),error:d.value,onSubmit:()=>void f(h),onClose:o,children:[S(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:r})}),`session`in e&&S(`p`,{children:M(`erasure.oneSubject`)}),S(H,{value:s.value,onInput:e=>s.value=e}),S(C,{label:M(`erasure.type`,{count:String(r)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>c.value=e.value})]})}
var X=[...U,`service`]
,Z=200
;function sn({subject:e,onPlaced:n}){let r=l(``)
,{busy:a,error:o,run:s}=x(N)
,c=P(r.value)
,u=async()=>{let t={...e,reference:r.value.trim()}
;n((await i(`POST /v1/admin/holds`,{header:c,body:t})).already_erasing)
}
;return S(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(u)
},children:[S(`div`,{class:`admin-toolbar`,children:[S(`div`,{class:`grow`,children:S(H,{value:r.value,onInput:e=>r.value=e})}),S(t,{type:`submit`,primary:!0,disabled:a.value,children:M(`holds.place`)})]}),S(_,{text:o.value})]})}
function cn({hold:{id:e,reference:t},onClose:n}){let{busy:r,error:a,run:s}=x(N)
,c=async()=>{await i(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof g&&e.status===404))throw e}),n()
}
;return S(p,{title:M(`holds.releaseTitle`,{reference:o(t)}),action:M(`holds.releaseGo`),disabled:r.value,error:a.value,onSubmit:()=>void s(c),onClose:n,children:S(`p`,{children:M(`holds.releaseHint`)})})}
function ln({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function un({rules:e}){return e.length===0?S(`p`,{children:M(`retention.none`)}):S(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>S(`tr`,{children:[S(`td`,{children:M(`retention.${e}`,{service:E({section:`service`,name:t})})}),S(`td`,{children:n?L(n):M(`retention.forever`)}),S(`td`,{children:r&&S(`b`,{children:M(`retention.from`,{keep:L(r.keep),time:I(r.effective_at)})})})]},`${e} ${t}`))})}
function dn({now:e,onConfirm:n}){return S(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),n(String(new FormData(e.currentTarget).get(`date`)))
},children:[S(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),S(`div`,{class:`admin-toolbar`,children:[S(C,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),S(t,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=W(U)
,t=l(0)
;return S(v,{children:[S(`h2`,{children:M(`erasure.title`)}),S(`p`,{class:`soft`,children:M(`erasure.intro`)}),S(q,{kinds:U}),e&&S(an,{subject:e,onAccepted:()=>{t.value+=1,G()
}},JSON.stringify(e)),S(nn,{},t.value)]})},export:function(){let e=W(U)
;return S(v,{children:[S(`h2`,{children:M(`export.title`)}),S(`p`,{class:`soft`,children:M(`export.intro`)}),S(q,{kinds:U}),e&&S(ut,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,n=m(()=>i(`GET /v1/admin/holds`,{}),``)
,r=l([])
,a=l(null)
,o=e=>{r.value=e,G(),n.load()
}
,s=n.data.value?.holds
,c=l(``)
,u=c.value.trim().toLowerCase()
,d=(s??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(u)))
;return S(v,{children:[S(`h2`,{children:M(`holds.title`)}),S(`p`,{class:`soft`,children:M(`holds.intro`)}),S(q,{kinds:X}),e&&S(sn,{subject:e,onPlaced:o},JSON.stringify(e)),r.value.length>0&&S(O,{kind:`error`,children:M(`holds.tooLate`,{ids:r.value.join(`, `)})}),S(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),S(R,{problem:n.problem.value}),s?.length===0&&S(`p`,{class:`soft`,children:M(`holds.none`)}),s&&(s.length>Z||c.value)&&S(C,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(d.length,Z),total:s.length}),value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),d.length>0&&S(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:d.slice(0,Z).map(e=>S(`tr`,{children:[S(`td`,{dir:`auto`,children:e.reference}),S(`td`,{children:S(V,{of:e})}),S(`td`,{children:[I(e.placed_at),S(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),S(`td`,{children:S(t,{small:!0,onClick:()=>a.value=e,children:M(`holds.release`)})})]},e.id))}),a.value&&S(cn,{hold:a.value,onClose:()=>{a.value=null,n.load()
}})]})},retention:function(){let e=m(()=>i(`GET /v1/admin/retention`,{}),``)
,{value:n}=e.data
,r=!!n&&!n.paused&&(n.pass_requested||!!n.pass&&!n.pass.finished_at)
;F(e,r);
let{error:a,run:o}=x(N)
,s=t=>void o(()=>t().then(()=>e.load()))
;return S(v,{children:[S(`h2`,{children:M(`retention.title`)}),S(`p`,{class:`soft`,children:[M(`retention.intro`),` `,S(ue,{to:{section:`privacy`},children:T(`retention.review`)})]}),S(R,{problem:e.problem.value}),n?.paused&&S(dn,{now:n.now,onConfirm:e=>s(()=>i(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),n&&S(un,{rules:n.rules}),n&&S(v,{children:[S(`div`,{class:`row privacy-heading`,children:[S(`h2`,{class:`grow`,children:M(`retention.pass`)}),S(t,{small:!0,disabled:r||n.paused||!n.rules.some(({keep:e})=>e),onClick:()=>s(()=>i(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),S(`p`,{role:`status`,children:n.pass?ln(n.pass):M(`retention.noPass`)})]}),S(_,{text:a.value})]})}}
,$=Object.keys(Q)
;function er(){let e=$.find(e=>e===c.value.tab)??`erasure`
,t=Q[e]
;return S(le,{title:T(`page.privacy`),class:`privacy`,children:[S(`fieldset`,{class:`switch`,children:[S(`legend`,{class:`unseen`,children:M(`tab.label`)}),$.map(t=>S(`label`,{children:[S(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>w({tab:t},{step:!0})}),M(`tab.${t}`)]},t))]}),S(t,{})]})}
export{er as default};