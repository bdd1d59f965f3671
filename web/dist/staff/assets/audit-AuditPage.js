import{$r as e,Br as t,C as n,En as r,Et as i,Lr as a,Rr as o,S as s,Tt as c,Ur as l,Xn as u,_t as d,br as f,ei as p,fr as m,ft as h,ii as g,mr as _,mt as v,nr as y,pt as b,s as x}from"./shared.js";import{I as S,P as C,i as w,lt as T}from"./words.js";import{t as E}from"./Link.js";import{t as D}from"./Notice.js";import{t as O}from"./Sheet.js";import{i as k}from"./Versions.js";var A=o({"filter.label":`Filters`,"filter.from":`From`,"filter.to":`Until`,"filter.go":`Search`,"filter.clear":`Clear filters`,"filter.order":`The last day must not be before the first.`,time:`Time`,actor:`Who`,action:`Action`,"action.all":`All actions`,object:`Object`,"object.hint":`ID or name`,outcome:`Outcome`,origin:`Origin`,"outcome.requested":`Requested`,"outcome.done":`Done`,"outcome.rejected":`Rejected`,"outcome.unknown":`Unknown`,entries:`Audit entries`,lost:`Entries lost: {number}`,loading:`Loading…`,none:`No entry matches.`,noneYet:`No entry matches so far. Older entries have not been searched yet.`,shown:`Entries shown: {number}`,more:`Show older entries`,export:`Export CSV`,level:`The audit log needs storage level 3. Raise it under Settings › Storage.`},{de:()=>a(()=>import(`./audit-de.js`),[],import.meta.url)})
,j={sign_in:`Signed in`,sign_out:`Signed out`,config_change:`Changed the configuration`,responses_change:`Changed the standard responses`,response_file_add:`Added a file for responses`,response_import:`Imported standard responses`,account_link:`Requested an invitation or reset link`,second_factor_change:`Changed two-step verification`,password_change:`Changed their password`,identity_change:`Changed a single sign-on link`,agent_sign_out:`Signed an agent out everywhere`,agent_state:`Changed an agent's availability`,customer_block:`Blocked a customer`,customer_unblock:`Unblocked a customer`,record_amend:`Added a note or tag to an archived conversation`,record_merge:`Merged two conversations`,record_reopen:`Reopened a conversation`,follow_up_reply:`Replied to a follow-up`,follow_up_dismiss:`Dismissed a follow-up`,record_export:`Exported a list of conversations`,statistics_export:`Exported report data`,statistics_rebuild:`Rebuilt the reports`,audit_export:`Exported the audit log`,access_export:`Exported a person's data`,records_export:`Exported an archive`,records_import:`Imported an archive`,records_compare:`Compared an archive`,hold_place:`Placed a legal hold`,hold_release:`Released a legal hold`,message_redact:`Redacted a message`,erasure_preview:`Previewed an erasure`,erasure_request:`Requested an erasure`,erasure_certify:`Certified an erasure`,erasure_export:`Exported the erasures`,erasure_replay:`Repeated earlier erasures`,retention_start:`Started to delete expired data`,retention_pass:`Deleted expired data`,retention_confirm_date:`Confirmed the server's date`,cluster_change:`Changed the cluster`,store_verify:`Verified the store`,store_repair:`Repaired the store`,backup_pause:`Started or ended a backup`,backup_record:`Recorded a backup`,repair_record:`Recorded a repair`,encryption_keys_list:`Listed the encryption keys`,encryption_key_add:`Added an encryption key`,encryption_key_remove:`Removed an encryption key`,keys_rotate:`Rotated the signing keys`,drill:`Ran a failover drill`,transcript_read:`Read a transcript`,history_read:`Read a customer's history`,file_read:`Opened a file`,file_delete:`Deleted a file`,record_read:`Opened a conversation`,events_read:`Read a conversation's messages`,record_changes_read:`Listed changed conversations`,record_list:`Listed conversations`,record_search:`Searched conversations`,item_search:`Searched contacts' notes and items`,waits_read:`Listed waiting times`,contact_search:`Searched contacts`,contact_read:`Opened a contact`,contact_create:`Created a contact`,contact_edit:`Edited a contact`,contact_identify:`Linked a conversation to a contact`,contact_merge:`Merged contacts`,contact_split:`Split a contact`,contact_note:`Added a note to a contact`,contact_note_delete:`Deleted a contact's note`,contact_item:`Added an item to a contact`,contact_tags:`Changed a contact's tags`,contact_import:`Imported contacts`,contact_import_preview:`Previewed an import of contacts`,join:`Joined a conversation`,invite:`Invited someone to a conversation`,webhook_replay:`Resent webhook events`,integration_test:`Tested an integration`,admin_request:`Requested admin access`,gap:`Entries were lost`}
,M=o(j,{de:()=>a(()=>import(`./audit-actions-de.js`),[],import.meta.url)})
,N=Object.keys(j)
;function P(e){if(S.value)return e;let t=N.find(t=>t===e)
;return t?M(t):f(e)}
var F=e=>e.replace(/\b([a-z_]+):([^\s,]+)/g,(e,t,n)=>C(t)[`x-kind`]?w({section:t,name:n}):e)
,I=e=>S.value?e:F(k(e)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g,`…$1`)
;function L(e){if(S.value)return e;let t=new Map
;return e.filter(({node:e,request_id:n,actor:r,action:i,object:a,outcome:o})=>{let s=JSON.stringify([e,n,r,i,a])
,c=t.get(s)??0
;return t.set(s,o===`requested`?Math.max(0,c-1):c+1),o!==`requested`||c===0})}
var R=[`time`,`actor`,`action`,`object`,`outcome`,`origin`]
;function z({entries:e}){let n=new Intl.DateTimeFormat(t.value,{dateStyle:`medium`,timeStyle:`medium`})
;return r(`section`,{class:`audit-entries`,tabIndex:0,"aria-label":A(`entries`),children:r(`table`,{class:`admin-table`,children:[r(`thead`,{children:r(`tr`,{children:R.map(e=>r(`th`,{scope:`col`,children:A(e)},e))})}),r(`tbody`,{children:e.map((e,t)=>r(`tr`,{children:[r(`td`,{children:r(`time`,{dateTime:e.at,children:n.format(new Date(e.at))})}),r(`td`,{children:r(B,{entry:e,by:`actor`})}),r(`td`,{children:r(B,{entry:e,by:`action`})}),r(`td`,{class:`audit-object`,children:[r(B,{entry:e,by:`object`}),e.detail&&r(`p`,{class:`soft small-text`,children:r(`bdi`,{children:I(e.detail)})})]}),r(`td`,{children:r(V,{entry:e})}),r(`td`,{class:`soft small-text`,title:e.request_id,children:[e.address,e.node].filter(Boolean).join(` · `)})]},t))})]})})}
function B({entry:e,by:t}){let i=e[t]
;return i?r(E,{to:{...n.value,[t]:i},children:r(`bdi`,{children:t===`action`?P(i):I(i)})}):null}
function V({entry:{action:e,outcome:t,count:n}}){return e===`gap`?r(`span`,{class:`audit-outcome unknown`,children:A(`lost`,{number:n})}):r(`span`,{class:`audit-outcome ${t}`,children:[A(`outcome.${t}`),n>1&&` × ${n}`]})}
var H=[`from`,`to`,`actor`,`action`,`object`]
,U=100
,W=20
;function G(e,t){let n=new Date(`${e}T00:00`)
;return n.setDate(n.getDate()+t),Number.isNaN(n.getTime())?e:n.toISOString()}
async function K(e,t){let n={entries:[],cursor:t??null}
;for(let t=0
;t<W;t+=1){let t={limit:U-n.entries.length,...n.cursor&&{cursor:n.cursor}}
,r=await u(`GET /v1/admin/audit`,{query:{...e,...t}})
;if(n.entries.push(...r.entries),n.cursor=r.cursor,!r.cursor||n.entries.length>=U)break}return n}
async function q(e){let t=1.5.toLocaleString().includes(`,`)?`semicolon`:`comma`
,n=new URL(`v1/admin/audit?${new URLSearchParams({...e,format:`csv`,bom:`true`,separator:t})}`,m)
,r=()=>Promise.reject(new _(0))
,i=await fetch(n,{headers:{Authorization:`Bearer ${y.peek()?.token??``}`}}).catch(r)
;if(!i.ok)throw new _(i.status,await i.json().catch(()=>null));return i.blob().catch(r)}
function J(e){return e.code===`level_too_low`?A(`level`):e.code===`malformed_query`&&d(e.detail??``)||v(e)}
function Y(){let e=function(e){let t=Object.fromEntries(H.flatMap(t=>e[t]?[[t,e[t]]]:[]))
;return t.from&&=G(t.from,0),t.to&&=G(t.to,1),t}(n.value)
,t=JSON.stringify(e)
,i=l(0)
,a=h(J)
,o=()=>a.run(async()=>x(await q(e),`audit.csv`))
;return r(O,{title:T(`page.audit`),class:`audit`,actions:r(c,{disabled:a.busy.value,onClick:()=>void o(),children:A(`export`)}),children:[r(X,{isFiltered:Object.keys(e).length>0,onSearch:()=>i.value+=1}),a.error.value&&r(D,{kind:`error`,children:a.error.value}),r(Z,{query:e},`${i.value}${t}`)]})}
function X({isFiltered:t,onSearch:a}){let o=l(!1)
,u=e=>{let t=Object.fromEntries(H.map(t=>[t,String(e.get(t)??``).trim()]))
,{from:n,to:r}=t
;o.value=!!n&&!!r&&r<n,o.value||(s(t,{step:!0}),a())
}
,d=e=>({name:e,defaultValue:n.value[e]??``,autocomplete:`off`,spellcheck:!1})
,f=e(null)
,{action:m=``}=n.value
;p(()=>{f.current?.reset();
let e=f.current?.querySelector(`select`)
;e&&(e.value=m)
},[n.value]);
let h=[...new Set([...N,m])].filter(Boolean).map(e=>({value:e,label:P(e)}))
;return h.sort((e,t)=>e.label.localeCompare(t.label)),r(g,{children:[r(`form`,{ref:f,class:`admin-toolbar`,"aria-label":A(`filter.label`),onSubmit:e=>{e.preventDefault(),u(new FormData(e.currentTarget))
},children:[r(i,{label:A(`filter.from`),type:`date`,min:`1970-01-02`,...d(`from`)}),r(i,{label:A(`filter.to`),type:`date`,min:`1970-01-02`,...d(`to`)}),r(i,{label:A(`actor`),...d(`actor`)}),r(i,{label:A(`action`),name:`action`,emptyLabel:A(`action.all`),choices:h}),r(i,{label:A(`object`),hint:A(`object.hint`),...d(`object`)}),r(c,{type:`submit`,primary:!0,children:A(`filter.go`)}),t&&r(E,{class:`button`,to:{page:`audit`},children:A(`filter.clear`)})]}),o.value&&r(D,{kind:`error`,children:A(`filter.order`)})]})}
function Z({query:e}){let t=b(()=>K(e),``)
,n=l([])
,i=h(J)
,a=t.data.value?[t.data.value,...n.value]:[]
,o=L(a.flatMap(e=>e.entries))
,s=a.at(-1)?.cursor
,u=t=>i.run(async()=>n.value=[...n.value,await K(e,t)])
;if(t.problem.value)return r(D,{kind:`error`,children:J(t.problem.value.details)});let d=A(a.length===0?`loading`:s?`noneYet`:`none`)
;return r(g,{children:[o.length>0&&r(z,{entries:o}),i.error.value&&r(D,{kind:`error`,children:i.error.value}),r(`div`,{class:`row audit-end`,children:[s&&r(c,{onClick:()=>void u(s),children:A(`more`)}),r(`p`,{class:`soft`,role:`status`,children:i.busy.value?A(`loading`):o.length>0?A(`shown`,{number:o.length}):d})]})]})}
export{Y as default};