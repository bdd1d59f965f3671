import{Ct as e,Fr as t,Ir as n,Jn as r,Qr as i,Rr as a,S as o,Vr as s,Zr as c,dt as l,er as u,fr as d,ft as f,ht as p,ni as m,s as h,ur as g,ut as _,vr as v,wn as y,wt as b,x}from"./shared.js";import{I as S,P as C,i as w,lt as T}from"./words.js";import{t as E}from"./Link.js";import{t as D}from"./Notice.js";import{t as O}from"./Sheet.js";import{i as k}from"./Versions.js";var A=n({"filter.label":`Filters`,"filter.from":`From`,"filter.to":`Until`,"filter.go":`Search`,"filter.clear":`Clear filters`,"filter.order":`The last day must not be before the first.`,time:`Time`,actor:`Who`,action:`Action`,"action.all":`All actions`,object:`Object`,"object.hint":`ID or name`,outcome:`Outcome`,origin:`Origin`,"outcome.requested":`Requested`,"outcome.done":`Done`,"outcome.rejected":`Rejected`,"outcome.unknown":`Unknown`,entries:`Audit entries`,lost:`Entries lost: {number}`,loading:`Loading…`,none:`No entry matches.`,noneYet:`No entry matches so far. Older entries have not been searched yet.`,shown:`Entries shown: {number}`,more:`Show older entries`,export:`Export CSV`,level:`The audit log needs storage level 3. Raise it under Settings › Storage.`},{de:()=>t(()=>import(`./audit-de.js`),[],import.meta.url)})
,j={sign_in:`Signed in`,sign_out:`Signed out`,config_change:`Changed the configuration`,responses_change:`Changed the standard responses`,response_file_add:`Added a file for responses`,response_import:`Imported standard responses`,account_link:`Requested an invitation or reset link`,second_factor_change:`Changed two-step verification`,password_change:`Changed their password`,identity_change:`Changed a single sign-on link`,agent_sign_out:`Signed an agent out everywhere`,agent_state:`Changed an agent's availability`,customer_block:`Blocked a customer`,customer_unblock:`Unblocked a customer`,record_amend:`Added a note or tag to an archived conversation`,record_merge:`Merged two conversations`,record_reopen:`Reopened a conversation`,follow_up_reply:`Replied to a follow-up`,follow_up_dismiss:`Dismissed a follow-up`,record_export:`Exported a list of conversations`,statistics_export:`Exported report data`,statistics_rebuild:`Rebuilt the reports`,audit_export:`Exported the audit log`,access_export:`Exported a person's data`,records_export:`Exported an archive`,records_import:`Imported an archive`,records_compare:`Compared an archive`,hold_place:`Placed a legal hold`,hold_release:`Released a legal hold`,message_redact:`Redacted a message`,erasure_preview:`Previewed an erasure`,erasure_request:`Requested an erasure`,erasure_certify:`Certified an erasure`,erasure_export:`Exported the erasures`,erasure_replay:`Repeated earlier erasures`,retention_start:`Started to delete expired data`,retention_pass:`Deleted expired data`,retention_confirm_date:`Confirmed the server's date`,cluster_change:`Changed the cluster`,store_verify:`Verified the store`,store_repair:`Repaired the store`,backup_pause:`Started or ended a backup`,backup_record:`Recorded a backup`,repair_record:`Recorded a repair`,encryption_keys_list:`Listed the encryption keys`,encryption_key_add:`Added an encryption key`,encryption_key_remove:`Removed an encryption key`,keys_rotate:`Rotated the signing keys`,drill:`Ran a failover drill`,transcript_read:`Read a transcript`,history_read:`Read a customer's history`,file_read:`Opened a file`,file_delete:`Deleted a file`,record_read:`Opened a conversation`,events_read:`Read a conversation's messages`,record_changes_read:`Listed changed conversations`,record_list:`Listed conversations`,record_search:`Searched conversations`,item_search:`Searched contacts' notes and items`,waits_read:`Listed waiting times`,contact_search:`Searched contacts`,contact_read:`Opened a contact`,contact_create:`Created a contact`,contact_edit:`Edited a contact`,contact_identify:`Linked a conversation to a contact`,contact_merge:`Merged contacts`,contact_split:`Split a contact`,contact_note:`Added a note to a contact`,contact_note_delete:`Deleted a contact's note`,contact_item:`Added an item to a contact`,contact_tags:`Changed a contact's tags`,contact_import:`Imported contacts`,contact_import_preview:`Previewed an import of contacts`,join:`Joined a conversation`,invite:`Invited someone to a conversation`,webhook_replay:`Resent webhook events`,integration_test:`Tested an integration`,admin_request:`Requested admin access`,gap:`Entries were lost`}
,M=n(j,{de:()=>t(()=>import(`./audit-actions-de.js`),[],import.meta.url)})
,N=Object.keys(j)
;function P(e){if(S.value)return e;let t=N.find(t=>t===e)
;return t?M(t):v(e)}
var F=e=>e.replace(/\b([a-z_]+):([^\s,]+)/g,(e,t,n)=>C(t)[`x-kind`]?w({section:t,name:n}):e)
,I=e=>S.value?e:F(k(e)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g,`…$1`)
;function L(e){if(S.value)return e;let t=new Map
;return e.filter(({node:e,request_id:n,actor:r,action:i,object:a,outcome:o})=>{let s=JSON.stringify([e,n,r,i,a])
,c=t.get(s)??0
;return t.set(s,o===`requested`?Math.max(0,c-1):c+1),o!==`requested`||c===0})}
var R=[`time`,`actor`,`action`,`object`,`outcome`,`origin`]
;function z({entries:e}){let t=new Intl.DateTimeFormat(a.value,{dateStyle:`medium`,timeStyle:`medium`})
;return y(`section`,{class:`audit-entries`,tabIndex:0,"aria-label":A(`entries`),children:y(`table`,{class:`admin-table`,children:[y(`thead`,{children:y(`tr`,{children:R.map(e=>y(`th`,{scope:`col`,children:A(e)},e))})}),y(`tbody`,{children:e.map((e,n)=>y(`tr`,{children:[y(`td`,{children:y(`time`,{dateTime:e.at,children:t.format(new Date(e.at))})}),y(`td`,{children:y(B,{entry:e,by:`actor`})}),y(`td`,{children:y(B,{entry:e,by:`action`})}),y(`td`,{class:`audit-object`,children:[y(B,{entry:e,by:`object`}),e.detail&&y(`p`,{class:`soft small-text`,children:y(`bdi`,{children:I(e.detail)})})]}),y(`td`,{children:y(V,{entry:e})}),y(`td`,{class:`soft small-text`,title:e.request_id,children:[e.address,e.node].filter(Boolean).join(` · `)})]},n))})]})})}
function B({entry:e,by:t}){let n=e[t]
;return n?y(E,{to:{...o.value,[t]:n},children:y(`bdi`,{children:t===`action`?P(n):I(n)})}):null}
function V({entry:{action:e,outcome:t,count:n}}){return e===`gap`?y(`span`,{class:`audit-outcome unknown`,children:A(`lost`,{number:n})}):y(`span`,{class:`audit-outcome ${t}`,children:[A(`outcome.${t}`),n>1&&` × ${n}`]})}
var H=[`from`,`to`,`actor`,`action`,`object`]
,U=100
,W=20
;function G(e,t){let n=new Date(`${e}T00:00`)
;return n.setDate(n.getDate()+t),Number.isNaN(n.getTime())?e:n.toISOString()}
async function K(e,t){let n={entries:[],cursor:t??null}
;for(let t=0
;t<W;t+=1){let t={limit:U-n.entries.length,...n.cursor&&{cursor:n.cursor}}
,i=await r(`GET /v1/admin/audit`,{query:{...e,...t}})
;if(n.entries.push(...i.entries),n.cursor=i.cursor,!i.cursor||n.entries.length>=U)break}return n}
async function q(e){let t=1.5.toLocaleString().includes(`,`)?`semicolon`:`comma`
,n=new URL(`v1/admin/audit?${new URLSearchParams({...e,format:`csv`,bom:`true`,separator:t})}`,g)
,r=()=>Promise.reject(new d(0))
,i=await fetch(n,{headers:{Authorization:`Bearer ${u.peek()?.token??``}`}}).catch(r)
;if(!i.ok)throw new d(i.status,await i.json().catch(()=>null));return i.blob().catch(r)}
function J(e){return e.code===`level_too_low`?A(`level`):e.code===`malformed_query`&&p(e.detail??``)||f(e)}
function Y(){let t=function(e){let t=Object.fromEntries(H.flatMap(t=>e[t]?[[t,e[t]]]:[]))
;return t.from&&=G(t.from,0),t.to&&=G(t.to,1),t}(o.value)
,n=JSON.stringify(t)
,r=s(0)
,i=_(J)
,a=()=>i.run(async()=>h(await q(t),`audit.csv`))
;return y(O,{title:T(`page.audit`),class:`audit`,actions:y(e,{disabled:i.busy.value,onClick:()=>void a(),children:A(`export`)}),children:[y(X,{isFiltered:Object.keys(t).length>0,onSearch:()=>r.value+=1}),i.error.value&&y(D,{kind:`error`,children:i.error.value}),y(Z,{query:t},`${r.value}${n}`)]})}
function X({isFiltered:t,onSearch:n}){let r=s(!1)
,a=e=>{let t=Object.fromEntries(H.map(t=>[t,String(e.get(t)??``).trim()]))
,{from:i,to:a}=t
;r.value=!!i&&!!a&&a<i,r.value||(x(t,{step:!0}),n())
}
,l=e=>({name:e,defaultValue:o.value[e]??``,autocomplete:`off`,spellcheck:!1})
,u=c(null)
,{action:d=``}=o.value
;i(()=>{u.current?.reset();
let e=u.current?.querySelector(`select`)
;e&&(e.value=d)
},[o.value]);
let f=[...new Set([...N,d])].filter(Boolean).map(e=>({value:e,label:P(e)}))
;return f.sort((e,t)=>e.label.localeCompare(t.label)),y(m,{children:[y(`form`,{ref:u,class:`admin-toolbar`,"aria-label":A(`filter.label`),onSubmit:e=>{e.preventDefault(),a(new FormData(e.currentTarget))
},children:[y(b,{label:A(`filter.from`),type:`date`,min:`1970-01-02`,...l(`from`)}),y(b,{label:A(`filter.to`),type:`date`,min:`1970-01-02`,...l(`to`)}),y(b,{label:A(`actor`),...l(`actor`)}),y(b,{label:A(`action`),name:`action`,emptyLabel:A(`action.all`),choices:f}),y(b,{label:A(`object`),hint:A(`object.hint`),...l(`object`)}),y(e,{type:`submit`,primary:!0,children:A(`filter.go`)}),t&&y(E,{class:`button`,to:{page:`audit`},children:A(`filter.clear`)})]}),r.value&&y(D,{kind:`error`,children:A(`filter.order`)})]})}
function Z({query:t}){let n=l(()=>K(t),``)
,r=s([])
,i=_(J)
,a=n.data.value?[n.data.value,...r.value]:[]
,o=L(a.flatMap(e=>e.entries))
,c=a.at(-1)?.cursor
,u=e=>i.run(async()=>r.value=[...r.value,await K(t,e)])
;if(n.problem.value)return y(D,{kind:`error`,children:J(n.problem.value.details)});let d=A(a.length===0?`loading`:c?`noneYet`:`none`)
;return y(m,{children:[o.length>0&&y(z,{entries:o}),i.error.value&&y(D,{kind:`error`,children:i.error.value}),y(`div`,{class:`row audit-end`,children:[c&&y(e,{onClick:()=>void u(c),children:A(`more`)}),y(`p`,{class:`soft`,role:`status`,children:i.busy.value?A(`loading`):o.length>0?A(`shown`,{number:o.length}):d})]})]})}
export{Y as default};