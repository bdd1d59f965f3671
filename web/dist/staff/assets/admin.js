const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{$r as e,At as t,Ct as n,Dr as r,Fr as i,Gr as a,Ht as o,Jn as s,Jr as c,Jt as l,L as u,O as d,Qn as f,Qr as p,Qt as m,S as h,Tr as g,Vr as _,Vt as ee,X as te,Y as ne,Z as re,Zr as ie,_t as ae,an as oe,bn as se,br as ce,ct as le,dr as ue,dt as v,er as de,fn as et,gn as tt,gr as nt,gt as rt,hn as it,kt as at,ni as y,nr as ot,on as st,q as ct,qr as lt,ri as ut,rn as dt,ti as b,ut as x,wn as S,x as en,xn as tn,zr as nn,zt as rn}from"./shared.js";import{a as an,c as on,i as sn,l as cn,n as ln,o as C,r as un,s as w,t as dn,u as er}from"./Versions.js";import{A as tr,C as nr,D as T,E,F as rr,I as D,N as O,O as ir,P as k,R as ar,T as A,U as or,X as sr,_ as j,a as M,b as N,c as cr,ct as lr,d as P,f as ur,g as dr,i as F,j as I,k as ei,l as L,lt as R,q as ti,r as z,s as ni,st as ri,t as ii,u as ai,w as oi,x as si,z as ci}from"./words.js";import{a as B,i as li,n as ui,r as di,t as V}from"./Link.js";import{t as H}from"./Loaded.js";import{t as U}from"./Notice.js";import{t as W}from"./Sheet.js";import{n as ea,r as ta,t as G}from"./EntryForm.js";import{a as na,i as ra,n as ia,o as aa,r as oa,s as sa}from"./Fold.js";import{n as ca}from"./Copy.js";import{t as K}from"./Advice.js";import{c as la,f as ua,n as da,s as eo}from"./Fields.js";import{n as to,t as no}from"./catalog.js";import{n as ro}from"./progress.js";import{t as io}from"./NewEntry.js";var ao=[{name:`import`,title:`page.import`,load:()=>i(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>i(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>i(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
;function q(e,t){let n=lt(null)
,r=async()=>{let t=await e()
;await nn(navigator.languages,ce),n.value=t
}
;return function(e){let{value:i}=n
,a=i!==null&&i!==`failed`
;if(b(()=>{a||r().catch(()=>n.value=`failed`)
},[]),a)return S(i.default,{...e});let o=i?S(U,{kind:`error`,children:R(`page.failed`)}):S(`p`,{class:`soft`,children:R(`loading`)})
;return t?S(W,{title:R(t),children:o}):o}}
var oo=q(()=>i(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,so=q(()=>i(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function co({agent:e}){return S(y,{children:[S(oo,{agent:e}),!A.value&&S(lo,{agents:[e]}),S(uo,{agent:e})]})}
function lo({agents:e,onDone:t}){let r=_(!1)
,i=_(null)
,{busy:a,error:o,run:s}=x(M)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(j.peek()),"Idempotency-Key":nt()}
,n=await tr(ot(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:dr}))
;i.value=n.passwords,ei(n.version)
}
,u=()=>{i.value&&t?.(),r.value=!1,i.value=null
}
,[d,f]=i.value??[]
;return S(y,{children:[S(n,{small:!0,onClick:()=>r.value=!0,children:R(`agent.reset`,c)}),r.value&&S(ae,{title:R(`agent.reset`,c),action:i.value?void 0:R(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[S(`p`,{role:`status`,children:R(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!f&&S(ca,{text:d.password,label:R(`agent.temporary`)}),f&&S(n,{icon:ee,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:R(`agent.download`)})]})]})}
function uo({agent:e}){let t=_(`closed`)
,{busy:r,error:i,run:a}=x(M)
,o=async()=>{await ot(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return S(y,{children:[S(n,{small:!0,onClick:()=>t.value=`asking`,children:R(`agent.signOut`)}),t.value!==`closed`&&S(ae,{title:R(`agent.signOut`),action:t.value===`asking`?R(`agent.signOutNow`):void 0,disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:S(`p`,{role:`status`,children:R(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var es=q(()=>i(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,ts=15e3
,ns=20
,J=new le(async()=>(await s(`GET /v1/admin/integrations`,{})).integrations)
,rs=a(()=>J.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function is(){return S(W,{title:R(`page.integrations`),children:S(H,{resource:J,children:e=>e.length===0?S(`p`,{children:R(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return S(`div`,{class:`admin-status admin-rows`,children:[S(`h2`,{children:S(V,{to:E(t)?{section:t}:{section:t,name:n},children:F({section:t,name:n===t?``:n})})}),S(os,{integration:e})]},`${t} ${n}`)})})})}
function as({section:e,name:t}){let n=(J.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:S(`section`,{class:`admin-status admin-rows`,"aria-label":R(`health.title`),children:[n.map(t=>S(os,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&S(ls,{name:t}),e===`channel`&&S(es,{name:t}),(e===`channel`||e===`webhook`)&&S(ds,{name:t})]})}
function os({integration:{kind:e,name:t,status:r,nodes:i},isNamed:a}){let o=_(null)
,{busy:c,error:l,run:u}=x(M)
,d=async()=>{o.value=null,o.value=await s(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:dr}),J.load()
}
;return S(y,{children:[S(`div`,{class:`row`,children:[S(`b`,{class:r===`failing`?`failing`:``,children:[a&&`${t}: `,R(`health.${r}`)]}),S(n,{small:!0,"aria-disabled":c.value,"aria-label":R(`health.testLabel`,{name:t}),onClick:()=>void u(d),children:R(`health.test`)})]}),i.map(t=>S(ss,{section:e,...t},t.node)),S(`div`,{role:`status`,children:c.value?R(`health.testing`):o.value&&S(cs,{section:e,...o.value})}),S(rt,{text:l.value})]})}
function ss({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&R(`health.open`),t&&R(`health.success`,{time:g(t)}),n&&R(`health.error`,{time:g(n.at)})]
;return S(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&S(y,{children:[`(`,S(K,{section:i,text:n.detail}),`)`]})]})}
function cs({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return S(U,{kind:e?`warning`:`info`,children:[e?R(`health.stage.${e}`):R(`health.passed`,{time:t}),` `,S(K,{section:i,text:n}),S(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>S(`li`,{children:[S(K,{text:e}),` `,t&&S(K,{text:t})]},e))})]})}
function ls({name:e}){let t=lr(()=>s(`GET /v1/channels`,{}),ts,j.value).data.value?.channels.find(t=>t.name===e)
;return t?S(us,{...t}):null}
function us({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return S(y,{children:[e!==`ok`&&S(U,{kind:`warning`,children:[R(`channel.${e}`),`. `,r&&S(K,{text:r.detail}),` `,r?.fix&&S(K,{text:r.fix})]}),t&&S(`p`,{class:`soft`,children:R(`channel.received`,{time:g(t)})}),n&&S(`p`,{class:`soft`,children:R(`channel.badSignature`,{time:g(n)})})]})}
function ds({name:e}){let t=_(!1)
;return S(y,{children:[S(n,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:R(`failed.title`)}),t.value&&S(ec,{name:e})]})}
function ec({name:e}){let t=v(()=>s(`GET /v1/records`,{query:{undelivered:e,limit:ns}}),e)
;return t.problem.value?.status===403?S(`p`,{children:R(`failed.forbidden`)}):S(H,{resource:t,children:({records:e,cursor:t})=>S(y,{children:[e.length===0&&S(`p`,{children:R(`failed.none`)}),S(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>S(`li`,{children:S(`a`,{href:te({view:`all`,open:e}),children:`${g(n)} · ${t}`})},e))}),t&&e.length>0&&S(`p`,{class:`soft`,children:R(`failed.newest`,{count:e.length})})]})})}
var Y=30
;function tc({section:t,name:n}){let r=B()
,i=e()
,a=_(``)
,o=N(`agent`)>Y
,s=v(()=>to(`agent`,{q:a.peek()||(N(`agent`)>Y?n:``),limit:Y}),n,`${j} ${a}`)
,c=({values:e},n=`${t}s`)=>ti(e[n]).map(String)
,l=e=>c(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,u=no(s.data.value??[],r.entries.value)(`agent`)
,d=t===`queue`?u.filter(l):u
,f=e=>c(e).includes(n)
,p=e=>r.put(e,{...e.values,[`${t}s`]:ua(c(e),n)})
,m=s.data.value&&!o&&N(`sign_in`)===0&&!d.some(f)
,h=R(`members.${t}`)
;return S(`div`,{class:`admin-fields`,children:S(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":i,"aria-describedby":`${i}-notes`,children:[S(`span`,{class:`name`,id:i,children:h}),S(`div`,{children:[S(`div`,{class:`control admin-rows`,children:[o&&S(eo,{label:R(`members.search`),onSearch:e=>a.value=e}),S(H,{resource:s,children:()=>S(`div`,{class:`admin-checks`,children:d.map(e=>S(la,{checked:f(e),onToggle:()=>p(e),children:[e.title,d.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),S(`div`,{class:`admin-notes`,id:`${i}-notes`,children:[m&&S(`p`,{class:`warning`,children:[S(tn,{size:`small`}),` `,R(`members.none`)]}),S(`p`,{children:[S(oa,{text:R(`members.${t}.about`),lang:document.documentElement.lang}),` `,o&&R(`members.more`,{count:Y})]})]})]})]})})}
var nc=5
;function rc(){let e=w()
,t=v(()=>ir(`service`,{limit:nc,cursor:e.cursors.peek().at(-1)}),``,`${j} ${e.cursor}`)
;return S(y,{children:[S(H,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return S(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":F(r),children:[S(`h2`,{dir:`auto`,children:F(r)}),S(G,{stored:r,only:[`keep`]})]},t)})}),S(C,{pages:e,next:t.data.value?.cursor}),S(`h2`,{children:R(`retention.other`)})]})}
var ic=q(()=>i(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,ac=q(()=>i(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]),import.meta.url))
,oc=q(()=>i(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
;function sc({section:e,name:t}){let r=B()
,i={section:e,name:t}
,a=ta(i)
,o=a.data.value
,s=r.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&r.put(o,void 0),t&&!o?.base&&ui({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&oi.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&S(y,{children:[e===`agent`&&o?.base&&S(co,{agent:t}),S(n,{small:!0,bare:!0,onClick:l,children:R(t?`entry.delete`:`entry.remove`)})]})
;return S(W,{title:t?z(s??o??i):P(e),parent:t&&S(V,{to:{section:e},children:P(e)}),actions:f,children:[!t&&S(ia,{section:e,path:[],schema:k(e)}),e===`privacy`&&S(rc,{}),S(H,{resource:a,children:e=>S(cc,{stored:e})})]})}
function cc({stored:e}){let t=B()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=ea(t,e)
;if(!o)return S(lc,{stored:e});if(n===`flow`)return S(ic,{stored:e,values:o,...s});let c=S(y,{children:[e.base&&S(as,{section:n,name:r}),s.errors.filter(({key:e})=>!e).map(({message:e})=>S(U,{kind:`error`,children:S(oa,{text:e,section:n,name:r})},e))]})
;return n===`channel`?S(ac,{stored:e,values:o,status:c}):S(y,{children:[c,(n===`queue`||n===`unit`&&!oi.value)&&S(tc,{section:n,name:r}),n===`service`?S(oc,{stored:e,values:o}):S(G,{stored:e})]})}
function lc({stored:e}){let t=B()
,r=t.find(e)!==void 0
;return e.name&&!r?S(`p`,{children:R(`entry.missing`,{name:e.name})}):S(`div`,{class:`admin-rows`,children:[S(`p`,{children:R(r?`entry.deleted`:`entry.notSetUp`)}),S(n,{onClick:()=>r?t.revert(e,[]):t.put(e,{}),children:R(r?`entry.keep`:`entry.setUp`)})]})}
var uc=[{name:`home`,Icon:rn,ids:[`page:`]},{name:`chat`,Icon:t,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:oe,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:dt,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:tt,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:at,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:it,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:l,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:se,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:et,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function dc(){let e=(e,t)=>({id:`page:${e}`,title:R(t),to:e?{page:e}:{}})
;return[...(O.data.value?.[`x-order`]??[]).map(e=>({id:e,title:P(e),to:{section:e}})),...ao.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:R(`nav.articles`),to:{},href:`${re(`responses`)}?tab=articles`},{id:`link:responses`,title:R(`nav.responses`),to:{},href:re(`responses`)}]}
function X(){let e=dc()
,t=uc.flatMap(({ids:e})=>e)
;return uc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Z({id:e}){let{page:t=``,section:n}=h.value
;return e===(t||!n?`page:${t}`:n)}
var el=q(()=>i(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function tl(){let e=j.value
,t=v(async()=>e>1?an(e):null,String(e)).data.value
,r=!A.value&&N(`service`)>0
,i=r?ro.value!==null:!A.value
,a=S(n,{small:!0,bare:!0,onClick:()=>ro.value=i?null:`team`,children:R(i?`home.hide`:`home.show`)})
;return S(W,{title:R(i?`home.steps`:`page.home`),actions:r&&a,children:[T.value<4&&S(U,{kind:`warning`,children:[R(T.value<3?`level.low`:`level.previous`),` `,S(V,{to:{section:`storage`},children:P(`storage`)})]}),t&&S(dn,{detail:t}),S(i?el:nl,{}),t&&!i&&S(y,{children:[S(`h2`,{children:R(`home.latest`)}),S(`p`,{children:[S(V,{to:{page:`versions`,version:String(e)},children:R(`versions.number`,{version:e})}),` `,S(`span`,{class:`soft`,children:[sn(t.author),t.note].filter(Boolean).join(` · `)})]}),S(er,{changes:t.changes,count:t.change_count})]})]})}
function nl(){return S(`ul`,{class:`admin-tasks`,children:X().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&S(`li`,{children:S(V,{to:n.to,children:[S(t,{size:`large`}),S(`b`,{children:R(`area.${e}`)}),S(`span`,{class:`soft`,children:R(`area.${e}.about`)})]})},e))})}
var rl={flow:q(()=>i(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:q(()=>i(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,il=10
,al=({base:e,values:t})=>R(t?e?`state.changed`:`state.new`:`state.deleted`)
;function ol({section:e}){let t=B()
,r=_(``)
,i=_(!1)
,a=_([])
,o=w()
,s=v(()=>ir(e,{q:r.peek(),cursor:o.cursors.peek().at(-1)}),e,JSON.stringify([j.value,r.value,o.cursor]))
,c=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:l}=h.value
,u=s.data.value?.total===1&&c.length===0&&!r.value&&s.data.value.entries[0]?.name
;b(()=>{l&&u&&en({name:u})
},[l,u]);
let d=e===`agent`&&!A.value
,f=e=>{o.cursors.value=[],r.value=e
}
,p=rl[e]
,m=!p||r.value!==``||N(e)>il
,g=!p&&S(n,{small:!0,icon:st,onClick:()=>i.value=!0,children:R(`list.new`)})
;return S(W,{title:P(e),actions:S(y,{children:[g,e===`agent`&&S(so,{primary:!0})]}),children:[S(ia,{section:e,path:[],schema:k(e)}),l&&S(U,{children:R(`list.choose`,{label:L(e,l.split(`.`))})}),m&&S(`div`,{class:`row wrap admin-search`,children:[S(eo,{label:R(`list.search`),onSearch:f}),S(`span`,{class:`soft grow`,role:`status`,children:s.data.value&&R(`list.count`,{count:s.data.value.total})}),a.value.length>0&&S(lo,{agents:a.value,onDone:()=>a.value=[]})]}),S(H,{resource:s,children:({entries:t})=>{let n=[...c.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return n.length===0?m&&S(`p`,{children:R(r.value?`list.noMatch`:`list.empty`)}):S(sl,{section:e,rows:n,selected:d?a:void 0})}}),S(C,{pages:o,next:s.data.value?.cursor}),p&&S(p,{}),i.value&&S(io,{section:e,onClose:()=>i.value=!1})]})}
function sl({section:e,rows:t,selected:n}){let r=B()
,i=si(e)
,a=da(i,or(i,void 0)).filter(({name:t})=>!cr(e,[t]))
,{field:o}=h.value
,s=t.map(({name:e})=>e)
,c=new Set(n?.value)
,l=s.every(e=>c.has(e))
;return S(`table`,{class:`admin-table admin-entries`,children:[S(`thead`,{children:S(`tr`,{children:[n&&S(`td`,{children:S(`input`,{type:`checkbox`,"aria-label":R(`list.selectAll`),checked:l,onChange:()=>{let e=[...c].filter(e=>!s.includes(e))
;n&&(n.value=l?e:[...e,...s])
}})}),S(`th`,{children:R(`list.name`)}),a.map(({name:t})=>S(`th`,{children:L(e,[t])},t))]})}),S(`tbody`,{children:t.map(({name:t,values:i})=>{let s=r.find({section:e,name:t})
;return S(`tr`,{children:[n&&S(`td`,{children:S(`input`,{type:`checkbox`,"aria-label":R(`list.select`,{name:t}),checked:c.has(t),onChange:()=>n.value=ua(n.value,t)})}),S(`th`,{scope:`row`,children:[S(V,{to:{section:e,name:t,...o&&{field:o}},children:z(s??{section:e,name:t,values:i})}),` `,s&&S(`span`,{class:`chip`,children:al(s)}),e===`agent`&&S(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=sr(s?.values??i,e)??ci(t)
;return S(`td`,{children:n===void 0?``:ur(t,n)},e)})]},t)})})]})}
var cl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,ll=12
;function ul(){let e=O.data.value??{}
,t=X().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:R(`area.${e}`),words:[t.id,na(t.id,[]),k(t.id).description]})))
,n=aa(e).filter(({section:e,path:t})=>!cr(e,t)).map(t=>{let{section:n,path:r}=t
,i=sa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:L(n,r),to:ra(t),context:[P(n),ai(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,na(n,r),i.description,ni(i[`x-group`]??``),...ar(i).map(ii)]}})
;return[...t,...n]}
function dl(e){let t=d(e).trim()
,n=(...e)=>{let n=d(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[d(r)===t,n(r),n(r,i,cl[e]),!0].indexOf(!0)
;return ul().filter(({id:e,title:t,context:r,words:i})=>n(t,r,cl[e],...i)).sort((e,t)=>r(e)-r(t))}
function eu({query:e}){let t=dl(e)
;return S(y,{children:[S(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?R(`reference.found`,{shown:Math.min(ll,t.length),count:t.length}):R(`search.none`)}),S(`ul`,{class:`admin-results`,children:t.slice(0,ll).map(({id:e,title:t,context:n,to:r,href:i})=>S(`li`,{children:S(V,{to:i??r,children:[S(`span`,{children:t}),` `,S(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var tu=100
;function nu(){let e=_(!1)
,t=_(``)
,r=ie(null)
;return p(()=>{e.value=!1,t.value=``
},[h.value]),S(`nav`,{ref:r,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":R(`title`),onKeyDown:e=>{let n=[...r.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=n.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)n[i+1]?.focus();
else if(e.key===`ArrowUp`)n[i-1]?.focus();
else if(e.key===`Enter`&&i===0)n[1]?.click();
else if(e.key===`Escape`)t.value=``,n[0]?.focus();
else return;e.preventDefault()
}},children:[S(`div`,{class:`row`,children:[S(n,{bare:!0,class:`admin-menu`,icon:m,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:R(`nav.menu`)}),S(`input`,{type:`search`,class:`field`,maxLength:tu,"aria-label":R(`search.label`),placeholder:R(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?S(eu,{query:t.value}):S(ru,{}),S(la,{checked:D.value,onToggle:()=>D.value=!D.value,children:R(`nav.technical`)})]})}
function ru(){let e=rs.value
;return S(`ul`,{class:`admin-areas`,children:X().map(({name:t,Icon:n,places:r})=>S(`li`,{class:r.some(Z)?`open`:``,children:[S(V,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some(Z)?`page`:void 0,children:[S(n,{}),S(`span`,{class:`cut grow`,children:R(`area.${t}`)}),` `,t===`integrations`&&e>0&&S(`b`,{class:`failing small-text`,children:R(`health.count`,{count:e})})]}),r.length>1&&S(`ul`,{children:r.map(e=>S(iu,{place:e},e.id))})]},t))})}
function iu({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=B().entries.value.some(({section:e})=>e===t)
;return S(`li`,{children:S(V,{to:i??r,"aria-current":Z(e)?`page`:void 0,children:[S(`span`,{class:`cut grow`,children:n}),` `,a&&S(`span`,{class:`unseen`,children:R(`state.changed`)}),a?S(o,{size:`small`}):S(`span`,{class:`soft small-text`,children:!E(t)&&N(t)||``})]})})}
var au=15e3
,Q=3
;function ou(){let e=lr(()=>s(`GET /v1/admin/retention`,{}),au,j.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:S(`section`,{class:`admin-banner`,"aria-label":R(`retention.title`),children:[e?.paused&&S(`p`,{children:[R(`retention.paused`),` `,S(V,{to:{page:`privacy`},children:R(`page.privacy`)})]}),t.slice(0,Q).map(({kind:e,service:t,keep:n,effective_at:i})=>S(`p`,{children:[R(`retention.${e}`,{service:z({section:`service`,name:t??``}),keep:ur({"x-kind":`duration`},n),time:r(i)}),` `,S(V,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:R(`retention.review`)})]},`${e} ${t}`)),t.length>Q&&S(V,{to:{page:`privacy`},children:R(`words.more`,{count:t.length-Q})})]})}
var su=new Map(ao.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
;function cu({who:e}){let t=c(()=>new u(e,{store:new ue(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=c(()=>new di(e.agent),[])
;b(()=>(t.start(),()=>t.stop()),[]),b(()=>f.value?nr():void 0,[f.value]);
let r=f.value&&I.problem.value?.status!==403
;return S(li.Provider,{value:n,children:S(ne,{page:`admin`,socket:t,status:r&&S(lu,{}),children:r&&I.data.value&&O.data.value?S(uu,{}):S(`main`,{class:`admin denied`,children:S(W,{title:R(`title`),children:r?S(H,{resource:I.data.value?O:I,children:()=>null}):S(U,{kind:`error`,children:R(`notAdmin`)})})})})})}
function lu(){return I.data.value?S(`span`,{class:`cut`,children:[R(`status.version`,{version:j.value}),A.value&&` · ${R(`status.readOnly`)}`]}):null}
function uu(){let e=B()
;return b(()=>e.start(),[]),b(()=>void rr.load(),[j.value]),b(()=>void J.load(),[j.value]),b(()=>ri(J,ts),[]),S(`main`,{class:`admin`,children:[S(nu,{}),S(`div`,{class:`admin-page`,children:[T.value>=3&&S(ou,{}),S(`div`,{class:`admin-work`,children:S(du,{})}),S(cn,{})]}),S(on,{})]})}
function du(){let{page:e,version:t,section:n,name:r=``}=h.value
,i=B().generation.value
,a=su.get(e??``)
;return a?S(a,{}):e===`integrations`?S(is,{}):e===`versions`?t?S(ln,{version:Number(t)},t):S(un,{}):!n||!k(n)[`x-kind`]?S(tl,{}):!r&&!E(n)?S(ol,{section:n},n):S(sc,{section:n,name:E(n)?``:r},`${n} ${r} ${i}`)}
var $=document.getElementById(`page`)
;await nn(navigator.languages,ce),$&&ut(S(function(){let e=de.value
;return e?S(cu,{who:e},e.agent):S(ct,{})},{}),$);
