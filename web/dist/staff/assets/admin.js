const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./rules.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{$r as e,C as t,Cn as n,En as r,Fr as i,J as a,Mt as o,Nr as s,Or as c,Q as l,R as u,S as d,Sn as f,Tt as p,Ur as m,Ut as h,Vt as g,Wt as _,X as ee,Xn as v,Xt as te,Yr as y,Z as ne,_n as re,ai as ie,an as ae,cn as oe,di as se,en as ce,er as b,ft as x,ir as le,jt as ue,k as S,li as C,mn as de,ni as et,nr as tt,oi as nt,pt as w,qr as rt,si as it,sn as at,ui as T,ut as ot,vn as st,vt as ct,wr as lt,yr as ut,yt as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,C as er,D as E,E as D,F as tr,I as O,N as k,O as nr,P as A,R as rr,T as j,U as ir,X as ar,_ as M,a as N,b as P,c as or,ct as sr,d as F,f as cr,g as lr,i as I,j as L,k as ur,l as R,lt as z,q as dr,r as B,s as ei,st as ti,t as ni,u as ri,w as ii,x as ai,z as oi}from"./words.js";import{a as V,i as si,n as ci,r as li,t as H}from"./Link.js";import{t as U}from"./Loaded.js";import{t as W}from"./Notice.js";import{t as G}from"./Sheet.js";import{n as ui,r as di,t as ea}from"./EntryForm.js";import{a as K,i as ta,n as na,o as ra,r as ia,s as aa}from"./Fold.js";import{n as q,t as J}from"./Advice.js";import{n as oa}from"./Copy.js";import{c as sa,l as ca,m as la,n as ua}from"./Fields.js";import{n as da,t as eo}from"./catalog.js";import{n as to}from"./progress.js";import{t as no}from"./NewEntry.js";var ro=[{name:`import`,title:`page.import`,load:()=>m(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>m(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>m(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([18,1,2,3,5,4,19,11,7,12,13,14,15,16,20]),import.meta.url)}]
,io=q(()=>m(()=>import(`./accounts-Account.js`),__vite__mapDeps([21,1,2,3,22,15,23]),import.meta.url))
,ao=q(()=>m(()=>import(`./accounts-Invite.js`),__vite__mapDeps([24,25,1,2,3,22,15]),import.meta.url))
;function oo({agent:e}){return r(T,{children:[r(io,{agent:e}),!j.value&&r(so,{agents:[e]}),r(co,{agent:e})]})}
function so({agents:e,onDone:t}){let n=y(!1)
,i=y(null)
,{busy:a,error:o,run:s}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":lt()}
,n=await dn(le(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;i.value=n.passwords,ur(n.version)
}
,u=()=>{i.value&&t?.(),n.value=!1,i.value=null
}
,[d,f]=i.value??[]
;return r(T,{children:[r(p,{small:!0,onClick:()=>n.value=!0,children:z(`agent.reset`,c)}),n.value&&r(dt,{title:z(`agent.reset`,c),action:i.value?void 0:z(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[r(`p`,{role:`status`,children:z(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!f&&r(oa,{text:d.password,label:z(`agent.temporary`)}),f&&r(p,{icon:h,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:z(`agent.download`)})]})]})}
function co({agent:e}){let t=y(`closed`)
,{busy:n,error:i,run:a}=x(N)
,o=async()=>{await le(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return r(T,{children:[r(p,{small:!0,onClick:()=>t.value=`asking`,children:z(`agent.signOut`)}),t.value!==`closed`&&r(dt,{title:z(`agent.signOut`),action:t.value===`asking`?z(`agent.signOutNow`):void 0,disabled:n.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:r(`p`,{role:`status`,children:z(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var lo=q(()=>m(()=>import(`./review-Review.js`),__vite__mapDeps([26,1,2,27]),import.meta.url))
,uo=15e3
,es=20
,Y=new ot(async()=>(await v(`GET /v1/admin/integrations`,{})).integrations)
,ts=e(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function ns(){return r(G,{title:z(`page.integrations`),children:r(U,{resource:Y,children:e=>e.length===0?r(`p`,{children:z(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return r(`div`,{class:`admin-status admin-rows`,children:[r(`h2`,{children:r(H,{to:D(t)?{section:t}:{section:t,name:n},children:I({section:t,name:n===t?``:n})})}),r(is,{integration:e})]},`${t} ${n}`)})})})}
function rs({section:e,name:t}){let n=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:r(`section`,{class:`admin-status admin-rows`,"aria-label":z(`health.title`),children:[n.map(t=>r(is,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&r(ss,{name:t}),e===`channel`&&r(lo,{name:t}),(e===`channel`||e===`webhook`)&&r(ls,{name:t})]})}
function is({integration:{kind:e,name:t,status:n,nodes:i},isNamed:a}){let o=y(null)
,{busy:s,error:c,run:l}=x(N)
,u=async()=>{o.value=null,o.value=await v(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Y.load()
}
;return r(T,{children:[r(`div`,{class:`row`,children:[r(`b`,{class:n===`failing`?`failing`:``,children:[a&&`${t}: `,z(`health.${n}`)]}),r(p,{small:!0,"aria-disabled":s.value,"aria-label":z(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:z(`health.test`)})]}),i.map(t=>r(as,{section:e,...t},t.node)),r(`div`,{role:`status`,children:s.value?z(`health.testing`):o.value&&r(os,{section:e,...o.value})}),r(ct,{text:c.value})]})}
function as({node:e,last_success_at:t,last_error:n,circuit_open:i,section:a}){let o=[e,i&&z(`health.open`),t&&z(`health.success`,{time:s(t)}),n&&z(`health.error`,{time:s(n.at)})]
;return r(`p`,{class:`soft`,children:[o.filter(Boolean).join(` · `),` `,n&&r(T,{children:[`(`,r(J,{section:a,text:n.detail}),`)`]})]})}
function os({stage:e,duration_ms:t,detail:n,findings:i,section:a}){return r(W,{kind:e?`warning`:`info`,children:[e?z(`health.stage.${e}`):z(`health.passed`,{time:t}),` `,r(J,{section:a,text:n}),r(`ul`,{class:`admin-words`,children:i.map(({text:e,fix:t})=>r(`li`,{children:[r(J,{text:e}),` `,t&&r(J,{text:t})]},e))})]})}
function ss({name:e}){let t=sr(()=>v(`GET /v1/channels`,{}),uo,M.value).data.value?.channels.find(t=>t.name===e)
;return t?r(cs,{...t}):null}
function cs({status:e,last_received_at:t,last_bad_signature_at:n,last_error:i}){return r(T,{children:[e!==`ok`&&r(W,{kind:`warning`,children:[z(`channel.${e}`),`. `,i&&r(J,{text:i.detail}),` `,i?.fix&&r(J,{text:i.fix})]}),t&&r(`p`,{class:`soft`,children:z(`channel.received`,{time:s(t)})}),n&&r(`p`,{class:`soft`,children:z(`channel.badSignature`,{time:s(n)})})]})}
function ls({name:e}){let t=y(!1)
;return r(T,{children:[r(p,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:z(`failed.title`)}),t.value&&r(us,{name:e})]})}
function us({name:e}){let t=w(()=>v(`GET /v1/records`,{query:{undelivered:e,limit:es}}),e)
;return t.problem.value?.status===403?r(`p`,{children:z(`failed.forbidden`)}):r(U,{resource:t,children:({records:e,cursor:t})=>r(T,{children:[e.length===0&&r(`p`,{children:z(`failed.none`)}),r(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>r(`li`,{children:r(`a`,{href:ne({view:`all`,open:e}),children:`${s(n)} · ${t}`})},e))}),t&&e.length>0&&r(`p`,{class:`soft`,children:z(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ds({section:e,name:t}){let i=V()
,a=it()
,o=y(``)
,s=P(`agent`)>X
,c=w(()=>da(`agent`,{q:o.peek()||(P(`agent`)>X?t:``),limit:X}),t,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>dr(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=eo(c.data.value??[],i.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(t)
,m=n=>i.put(n,{...n.values,[`${e}s`]:la(l(n),t)})
,h=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,g=z(`members.${e}`)
;return r(`div`,{class:`admin-fields`,children:r(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[r(`span`,{class:`name`,id:a,children:g}),r(`div`,{children:[r(`div`,{class:`control admin-rows`,children:[s&&r(sa,{label:z(`members.search`),onSearch:e=>o.value=e}),r(U,{resource:c,children:()=>r(`div`,{class:`admin-checks`,children:f.map(e=>r(ca,{checked:p(e),onToggle:()=>m(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),r(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[h&&r(`p`,{class:`warning`,children:[r(n,{size:`small`}),` `,z(`members.none`)]}),r(`p`,{children:[r(ia,{text:z(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&z(`members.more`,{count:X})]})]})]})]})})}
var ec=5
;function tc(){let e=cn()
,t=w(()=>nr(`service`,{limit:ec,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return r(T,{children:[r(U,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let i={section:`service`,name:t,version:e,base:n}
;return r(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":I(i),children:[r(`h2`,{dir:`auto`,children:I(i)}),r(ea,{stored:i,only:[`keep`]})]},t)})}),r(on,{pages:e,next:t.data.value?.cursor}),r(`h2`,{children:z(`retention.other`)})]})}
var nc=q(()=>m(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([28,1,2,29,3,13,7,30,31,4,32,33,34,35,8,36]),import.meta.url))
,rc=q(()=>m(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([37,1,2,7,3,4,38,29,13,30,39,15,40,5,31,12,41]),import.meta.url))
,ic=q(()=>m(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([42,1,2,29,3,13,7,30,38,31,43,44,45,4,8,6,46]),import.meta.url))
,ac=q(()=>m(()=>import(`./service-ServicePage.js`),__vite__mapDeps([47,1,2,29,3,13,7,30,38,12,4,6,8,31,35,32,48,15,49]),import.meta.url))
;function oc({section:e,name:t}){let n=V()
,i={section:e,name:t}
,a=di(i)
,o=a.data.value
,s=n.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&n.put(o,void 0),t&&!o?.base&&ci({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&ii.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&r(T,{children:[e===`agent`&&o?.base&&r(oo,{agent:t}),r(p,{small:!0,bare:!0,onClick:l,children:z(t?`entry.delete`:`entry.remove`)})]})
;return r(G,{title:t?B(s??o??i):F(e),parent:t&&r(H,{to:{section:e},children:F(e)}),actions:f,children:[!t&&r(na,{section:e,path:[],schema:A(e)}),e===`privacy`&&r(tc,{}),r(U,{resource:a,children:e=>r(sc,{stored:e})})]})}
function sc({stored:e}){let t=V()
,{section:n,name:i}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=ui(t,e)
;if(!s)return r(lc,{stored:e});if(n===`flow`)return r(nc,{stored:e,values:s,...c});let l=r(T,{children:[e.base&&r(rs,{section:n,name:i}),c.errors.filter(({key:e})=>!e).map(({message:e})=>r(W,{kind:`error`,children:r(ia,{text:e,section:n,name:i})},e))]})
;if(n===`channel`)return r(rc,{stored:e,values:s,status:l});let u=n===`service`?ac:n===`rule`?ic:cc
;return r(T,{children:[l,(n===`queue`||n===`unit`&&!ii.value)&&r(ds,{section:n,name:i}),r(u,{stored:e,values:s})]})}
var cc=({stored:e})=>r(ea,{stored:e})
;function lc({stored:e}){let t=V()
,n=t.find(e)!==void 0
;return e.name&&!n?r(`p`,{children:z(`entry.missing`,{name:e.name})}):r(`div`,{class:`admin-rows`,children:[r(`p`,{children:z(n?`entry.deleted`:`entry.notSetUp`)}),r(p,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:z(n?`entry.keep`:`entry.setUp`)})]})}
var uc=[{name:`home`,Icon:g,ids:[`page:`]},{name:`chat`,Icon:o,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:at,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:ae,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:st,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:ue,ids:[`rule`,`flow`,`bot`,`model`]},{name:`content`,Icon:re,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:te,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:f,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:de,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function dc(){let e=(e,t)=>({id:`page:${e}`,title:z(t),to:e?{page:e}:{}})
;return[...(k.data.value?.[`x-order`]??[]).map(e=>({id:e,title:F(e),to:{section:e}})),...ro.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:z(`nav.articles`),to:{},href:`${l(`responses`)}?tab=articles`},{id:`link:responses`,title:z(`nav.responses`),to:{},href:l(`responses`)}]}
function Z(){let e=dc()
,t=uc.flatMap(({ids:e})=>e)
;return uc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:e}){let{page:n=``,section:r}=t.value
;return e===(n||!r?`page:${n}`:r)}
var el=q(()=>m(()=>import(`./setup-Checklist.js`),__vite__mapDeps([50,1,2,3,7,12,4,14,13,29,30,6,8,51,25,22,15,48,49,52]),import.meta.url))
;function tl(){let e=M.value
,t=w(async()=>e>1?en(e):null,String(e)).data.value
,n=!j.value&&P(`service`)>0
,i=n?to.value!==null:!j.value
,a=r(p,{small:!0,bare:!0,onClick:()=>to.value=i?null:`team`,children:z(i?`home.hide`:`home.show`)})
;return r(G,{title:z(i?`home.steps`:`page.home`),actions:n&&a,children:[E.value<4&&r(W,{kind:`warning`,children:[z(E.value<3?`level.low`:`level.previous`),` `,r(H,{to:{section:`storage`},children:F(`storage`)})]}),t&&r(ln,{detail:t}),r(i?el:nl,{}),t&&!i&&r(T,{children:[r(`h2`,{children:z(`home.latest`)}),r(`p`,{children:[r(H,{to:{page:`versions`,version:String(e)},children:z(`versions.number`,{version:e})}),` `,r(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),r(un,{changes:t.changes,count:t.change_count})]})]})}
function nl(){return r(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&r(`li`,{children:r(H,{to:n.to,children:[r(t,{size:`large`}),r(`b`,{children:z(`area.${e}`)}),r(`span`,{class:`soft`,children:z(`area.${e}.about`)})]})},e))})}
var rl={flow:q(()=>m(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([53,1,2,31,3,7,33,34,6,8,32]),import.meta.url)),channel:q(()=>m(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([54,1,2,55,56,57,58,59,31,3,7,33,34,6,8,39]),import.meta.url))}
,il=10
,al=({base:e,values:t})=>z(t?e?`state.changed`:`state.new`:`state.deleted`)
;function ol({section:e}){let n=V()
,i=y(``)
,a=y(!1)
,o=y([])
,s=cn()
,c=w(()=>nr(e,{q:i.peek(),cursor:s.cursors.peek().at(-1)}),e,JSON.stringify([M.value,i.value,s.cursor]))
,l=n.entries.value.filter(t=>t.section===e&&!t.base)
,{field:u}=t.value
,f=c.data.value?.total===1&&l.length===0&&!i.value&&c.data.value.entries[0]?.name
;C(()=>{u&&f&&d({name:f})
},[u,f]);
let m=e===`agent`&&!j.value
,h=e=>{s.cursors.value=[],i.value=e
}
,g=rl[e]
,_=!g||i.value!==``||P(e)>il
,ee=!g&&r(p,{small:!0,icon:oe,onClick:()=>a.value=!0,children:z(`list.new`)})
;return r(G,{title:F(e),actions:r(T,{children:[ee,e===`agent`&&r(ao,{primary:!0})]}),children:[r(na,{section:e,path:[],schema:A(e)}),u&&r(W,{children:z(`list.choose`,{label:R(e,u.split(`.`))})}),_&&r(`div`,{class:`row wrap admin-search`,children:[r(sa,{label:z(`list.search`),onSearch:h}),r(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&z(`list.count`,{count:c.data.value.total})}),o.value.length>0&&r(so,{agents:o.value,onDone:()=>o.value=[]})]}),r(U,{resource:c,children:({entries:t})=>{let n=[...l.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return n.length===0?_&&r(`p`,{children:z(i.value?`list.noMatch`:`list.empty`)}):r(sl,{section:e,rows:n,selected:m?o:void 0})}}),r(on,{pages:s,next:c.data.value?.cursor}),g&&r(g,{}),a.value&&r(no,{section:e,onClose:()=>a.value=!1})]})}
function sl({section:e,rows:n,selected:i}){let a=V()
,o=ai(e)
,s=ua(o,ir(o,void 0)).filter(({name:t})=>!or(e,[t]))
,{field:c}=t.value
,l=n.map(({name:e})=>e)
,u=new Set(i?.value)
,d=l.every(e=>u.has(e))
;return r(`table`,{class:`admin-table admin-entries`,children:[r(`thead`,{children:r(`tr`,{children:[i&&r(`td`,{children:r(`input`,{type:`checkbox`,"aria-label":z(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;i&&(i.value=d?e:[...e,...l])
}})}),r(`th`,{children:z(`list.name`)}),s.map(({name:t})=>r(`th`,{children:R(e,[t])},t))]})}),r(`tbody`,{children:n.map(({name:t,values:n})=>{let o=a.find({section:e,name:t})
;return r(`tr`,{children:[i&&r(`td`,{children:r(`input`,{type:`checkbox`,"aria-label":z(`list.select`,{name:t}),checked:u.has(t),onChange:()=>i.value=la(i.value,t)})}),r(`th`,{scope:`row`,children:[r(H,{to:{section:e,name:t,...c&&{field:c}},children:B(o??{section:e,name:t,values:n})}),` `,o&&r(`span`,{class:`chip`,children:al(o)}),e===`agent`&&r(`p`,{class:`soft small-text`,children:[...new Set([t,n?.email??t])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let i=ar(o?.values??n,e)??oi(t)
;return r(`td`,{children:i===void 0?``:cr(t,i)},e)})]},t)})})]})}
var cl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,ll=12
;function ul(){let e=k.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:z(`area.${e}`),words:[t.id,K(t.id,[]),A(t.id).description]})))
,n=ra(e).filter(({section:e,path:t})=>!or(e,t)).map(t=>{let{section:n,path:r}=t
,i=aa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:R(n,r),to:ta(t),context:[F(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,K(n,r),i.description,ei(i[`x-group`]??``),...rr(i).map(ni)]}})
;return[...t,...n]}
function dl(e){let t=S(e).trim()
,n=(...e)=>{let n=S(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[S(r)===t,n(r),n(r,i,cl[e]),!0].indexOf(!0)
;return ul().filter(({id:e,title:t,context:r,words:i})=>n(t,r,cl[e],...i)).sort((e,t)=>r(e)-r(t))}
function eu({query:e}){let t=dl(e)
;return r(T,{children:[r(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?z(`reference.found`,{shown:Math.min(ll,t.length),count:t.length}):z(`search.none`)}),r(`ul`,{class:`admin-results`,children:t.slice(0,ll).map(({id:e,title:t,context:n,to:i,href:a})=>r(`li`,{children:r(H,{to:a??i,children:[r(`span`,{children:t}),` `,r(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var tu=100
;function nu(){let e=y(!1)
,n=y(``)
,i=ie(null)
;return nt(()=>{e.value=!1,n.value=``
},[t.value]),r(`nav`,{ref:i,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":z(`title`),onKeyDown:e=>{let t=[...i.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,r=t.indexOf(e.target)
;if(!(r<0||e.isComposing)){if(e.key===`ArrowDown`)t[r+1]?.focus();
else if(e.key===`ArrowUp`)t[r-1]?.focus();
else if(e.key===`Enter`&&r===0)t[1]?.click();
else if(e.key===`Escape`)n.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[r(`div`,{class:`row`,children:[r(p,{bare:!0,class:`admin-menu`,icon:ce,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:z(`nav.menu`)}),r(`input`,{type:`search`,class:`field`,maxLength:tu,"aria-label":z(`search.label`),placeholder:z(`search.label`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value})]}),n.value.trim()?r(eu,{query:n.value}):r(ru,{}),r(ca,{checked:O.value,onToggle:()=>O.value=!O.value,children:z(`nav.technical`)})]})}
function ru(){let e=ts.value
;return r(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:n,places:i})=>r(`li`,{class:i.some(Q)?`open`:``,children:[r(H,{to:i[0]?.to??{},"aria-current":i.length===1&&i.some(Q)?`page`:void 0,children:[r(n,{}),r(`span`,{class:`cut grow`,children:z(`area.${t}`)}),` `,t===`integrations`&&e>0&&r(`b`,{class:`failing small-text`,children:z(`health.count`,{count:e})})]}),i.length>1&&r(`ul`,{children:i.map(e=>r(iu,{place:e},e.id))})]},t))})}
function iu({place:e}){let{id:t,title:n,to:i,href:a}=e
,o=V().entries.value.some(({section:e})=>e===t)
;return r(`li`,{children:r(H,{to:a??i,"aria-current":Q(e)?`page`:void 0,children:[r(`span`,{class:`cut grow`,children:n}),` `,o&&r(`span`,{class:`unseen`,children:z(`state.changed`)}),o?r(_,{size:`small`}):r(`span`,{class:`soft small-text`,children:!D(t)&&P(t)||``})]})})}
var au=15e3
,$=3
;function ou(){let e=sr(()=>v(`GET /v1/admin/retention`,{}),au,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:r(`section`,{class:`admin-banner`,"aria-label":z(`retention.title`),children:[e?.paused&&r(`p`,{children:[z(`retention.paused`),` `,r(H,{to:{page:`privacy`},children:z(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:n,effective_at:a})=>r(`p`,{children:[z(`retention.${e}`,{service:B({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},n),time:i(a)}),` `,r(H,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:z(`retention.review`)})]},`${e} ${t}`)),t.length>$&&r(H,{to:{page:`privacy`},children:z(`words.more`,{count:t.length-$})})]})}
var su=new Map(ro.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
,cu=q(()=>m(()=>import(`./rules-Rules.js`),__vite__mapDeps([60,1,2,31,3,7,8,12,4,13,5,33,34,6,43,44,45,29,30,46]),import.meta.url))
;function lu({who:e}){let t=et(()=>new u(e,{store:new ut(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=et(()=>new li(e.agent),[])
;C(()=>(t.start(),()=>t.stop()),[]),C(()=>b.value?er():void 0,[b.value]);
let i=b.value&&L.problem.value?.status!==403
;return r(si.Provider,{value:n,children:r(ee,{page:`admin`,socket:t,status:i&&r(uu,{}),children:i&&L.data.value&&k.data.value?r(du,{}):r(`main`,{class:`admin denied`,children:r(G,{title:z(`title`),children:i?r(U,{resource:L.data.value?k:L,children:()=>null}):r(W,{kind:`error`,children:z(`notAdmin`)})})})})})}
function uu(){return L.data.value?r(`span`,{class:`cut`,children:[z(`status.version`,{version:M.value}),j.value&&` · ${z(`status.readOnly`)}`]}):null}
function du(){let e=V()
;return C(()=>e.start(),[]),C(()=>void tr.load(),[M.value]),C(()=>void Y.load(),[M.value]),C(()=>ti(Y,uo),[]),r(`main`,{class:`admin`,children:[r(nu,{}),r(`div`,{class:`admin-page`,children:[E.value>=3&&r(ou,{}),r(`div`,{class:`admin-work`,children:r(ed,{})}),r(rn,{})]}),r(tn,{})]})}
function ed(){let{page:e,version:n,section:i,name:a=``}=t.value
,o=V().generation.value
,s=su.get(e??``)
;return s?r(s,{}):e===`integrations`?r(ns,{}):e===`versions`?n?r(an,{version:Number(n)},n):r(sn,{}):!i||!A(i)[`x-kind`]?r(tl,{}):!a&&i===`rule`?r(cu,{}):!a&&!D(i)?r(ol,{section:i},i):r(oc,{section:i,name:D(i)?``:a},`${i} ${a} ${o}`)}
var td=document.getElementById(`page`)
;await rt(navigator.languages,c),td&&se(r(function(){let e=tt.value
;return e?r(lu,{who:e},e.agent):r(a,{})},{}),td);
