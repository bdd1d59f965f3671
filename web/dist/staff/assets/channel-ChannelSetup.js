const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./Fields.js`,`./words.js`,`./Fold.js`,`./Link.js`,`./Fields.css`,`./EntryForm.js`,`./Loaded.js`,`./Notice.js`,`./NewEntry.js`,`./name.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Er as r,Et as i,Ft as a,Rt as o,S as s,Tt as c,Ur as l,Xn as u,Yr as d,ai as f,ft as p,k as m,li as h,pt as g,si as ee,ui as _,vt as v}from"./shared.js";import{a as y,t as b}from"./Link.js";import{t as x}from"./Notice.js";import{n as te,r as ne,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as re,g as ie,nt as ae,r as j,st as oe,t as M,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{n as R,t as z}from"./Advice.js";import{i as B}from"./catalog.js";import{t as V}from"./Loaded.js";import{c as H,l as U}from"./Fields.js";var W=[`gmail`,`microsoft`,`other`]
,G=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,K=[`smtp`,`from`,`username`,`password`,`connections`,...G]
,q=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,J={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function Y({label:e,help:t,children:r}){let i=ee()
,a={id:i,"aria-describedby":`${i}-notes`}
;return n(`div`,{class:`admin-field`,children:[n(`div`,{class:`name`,children:n(`label`,{for:i,children:e})}),n(`div`,{children:[n(`div`,{class:`control`,children:r(a)}),n(`div`,{id:`${i}-notes`,class:`admin-notes`,children:n(`p`,{class:`soft`,children:t})})]})]})}
function se({stored:e,values:t,keys:r}){let i=y()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=W.find(e=>a(J[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(J[o].values),...G,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>A(e,t,void 0),t),...J[n].values})
}
,c=n=>i.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=J[o]
,u=e.base?[]:[...J.other.asks,`microsoft_authentication`]
,d=n=>te(i,e).errors.some(e=>e.key===n)||n in t&&!(n in J[o].values)
,f=r.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return n(_,{children:[n(`div`,{class:`admin-fields`,children:[n(Y,{label:I(`mailbox.provider`),help:I(`mailbox.${o}.help`),children:e=>n(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(W[e.selectedIndex]),children:W.map(e=>n(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),o===`microsoft`&&n(Y,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>n(`input`,{...e,class:`field`,autocomplete:`off`,value:q.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),n(S,{stored:e,only:l}),!e.base&&re(`mail`)===0&&n(ce,{version:e.version,values:t}),n(S,{stored:e,only:f})]})}
function ce({version:e,values:t}){let r=y()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:K.reduce((e,n)=>A(e,n,t[n]),{})
,o=d(a!==void 0&&ae(r.find(i)?.values,a))
;h(()=>{o.value&&r.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,r.put(i,e?a:void 0)
}
;return a?n(`div`,{class:`admin-fields`,children:n(Y,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
var le=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ue({stored:e,values:t,provider:r}){let i=y().find({section:`messaging`,name:``})
,a=y().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(r!==`email`||e in t||!le.includes(e))
,s=T(N(`channel`),t).map(({name:e})=>e)
;return n(_,{children:[r&&n(P,{title:`${M(r)}: ${I(`guide`)}`,reveal:!e.base,children:n(`ol`,{class:`channel-guide`,children:I(`${r}.guide`).split(`
`).map(e=>n(`li`,{children:e},e))})}),i&&!i.base&&n(S,{stored:i,only:[`public_url`]}),r===`email`&&!C.value?n(se,{stored:e,values:t,keys:s.filter(o)}):n(S,{stored:e,only:C.value?void 0:s.filter(o)}),a&&!a.base&&n(_,{children:[n(`h2`,{children:I(`service.new`,{name:j(a)})}),n(`p`,{class:`soft`,children:I(`service.about`)}),n(S,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var de={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>u(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:ie})
;function Z({state:e,children:r}){let i={passed:a,failed:t,pending:o}[e]
;return n(`div`,{class:`channel-check is-${e}`,children:[n(i,{}),n(`div`,{children:[n(`span`,{class:`unseen`,children:[I(e),` `]}),r]})]})}
function et({name:e,provider:t,onEdit:r}){let{data:i,problem:a}=g(()=>X(e),`${e} ${O.value}`)
,{busy:o,error:s,run:l}=p(k)
,[u,d]=[i.value,t&&de[t]]
,f=o.value||!u&&!a.value
,m=t=>({"aria-disabled":f,onClick:()=>f||l(async()=>i.value=await X(e,t))})
;return n(`div`,{class:`channel-columns`,children:[n(`div`,{children:[n(`h2`,{children:I(`check`)}),n(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>n(Z,{state:t?`failed`:`passed`,children:[n(z,{text:e}),t&&n(`p`,{class:`soft`,children:n(z,{text:t})})]},e)),f&&n(Z,{state:`pending`,children:I(`checking`)})]}),n(v,{text:s.value||(!u&&a.value?k(a.value.details):``)}),n(`div`,{class:`row wrap`,children:[n(c,{...m(!1),children:I(`check.again`)}),u?.usable===!1&&n(c,{onClick:r,children:I(`check.edit`)})]})]}),u?.webhook&&n(`div`,{children:[n(`h2`,{children:I(`webhook`)}),d&&n(`div`,{class:`admin-rows`,children:[n(c,{...m(!0),children:I(`register`)}),n(`p`,{class:`soft`,children:I(`register.${d}`)})]}),d!==`telegram`&&n(tt,{...u.webhook})]})]})}
function tt({url:e,verify_token:t,fields:r,instructions:i}){let a=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),r.join(`, `)]]
;return n(_,{children:[n(`p`,{children:n(z,{text:i})}),a.map(([e,t])=>t&&n(`div`,{class:`labelled`,children:[n(`span`,{class:`soft`,children:e}),n(L,{text:t,label:e})]},e))]})}
var nt=R(()=>l(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18]),import.meta.url))
,rt=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function it({channel:e,name:t}){let r={section:`service`,name:t}
,i=y().find(r)
,a=B(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return n(V,{resource:ne(r),children:e=>n(_,{children:[n(`p`,{class:`soft`,children:[I(`service.belongs`,{name:j(i??e)}),` `,a.length>0&&I(`service.shared`,{channels:a.map(({title:e})=>e).join(`, `)}),` `,n(b,{to:r,children:I(`service.open`)})]}),n(nt,{stored:e,values:i?.values??e.base??{},only:rt})]})})}
var Q=30
;function $(e){let t=g(()=>X(e.stored.name),e.stored.name)
,i=d(``)
;return n(V,{resource:t,children:({usable:t,findings:a,templates:o})=>{if(!t)return n(x,{kind:`error`,children:n(z,{text:a[0]?.text??``})});let s=o.filter(({name:e,text:t})=>m(`${e} ${r(e)} ${t}`).includes(m(i.value)))
;return n(_,{children:[n(`p`,{children:I(o.length>0?`templates.help`:`templates.none`)}),o.length>Q&&n(`div`,{class:`row wrap admin-search`,children:[n(H,{label:I(`templates.search`),onSearch:e=>i.value=e}),n(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min(Q,s.length),count:o.length})})]}),s.slice(0,Q).map(t=>n(at,{...e,template:t},t.key))]})}})}
function at({stored:e,values:t,template:a}){let o=y()
,{name:s,language:c,text:l,parameters:u,header:d}=a
,f=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===s&&(E(t,`language`)??`en`)===c)
,[p,m]=[f(t),f(e.base)]
,h=(n,r)=>{let i=A(t.template,n,r)
;o.put(e,A(t,`template`,D(i)?void 0:i))
}
,g=()=>{let e=m?.[0]??a.key
;for(let n=2
;E(t.template,e);n+=1)e=`${a.key}-${n}`;
h(e,m?.[1]??{name:s,language:c,text:l,...u.length>0&&{parameters:u},...d&&{header:d}})
}
;return n(`div`,{class:`channel-template`,children:[n(U,{checked:p!==void 0,onToggle:()=>p?h(p[0],void 0):g(),children:[n(`b`,{children:r(s)}),` (`,c.replace(`_`,`-`),`)`]}),n(`p`,{class:`soft`,dir:`auto`,children:l.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),p&&d&&n(i,{label:I(`templates.header`),type:`url`,value:String(E(p[1],`header_url`)??``),onInput:({currentTarget:e})=>h(p[0],A(p[1],`header_url`,e.value||void 0))})]})}
var ot=1e3
,st=600
;function ct(e){let t=d(0)
;return n(_,{children:[n(lt,{...e},t.value),n(c,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function lt({name:e,isEmail:t}){let r=f({})
,i=d(0)
,a=g(async()=>{let t=await u(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:r.current})
;return r.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,o=i.value>st
,s=!!a.data.value?.problem&&!a.problem.value&&!o
;return h(()=>s?oe(a,ot):void 0,[s]),n(V,{resource:a,children:e=>n(_,{children:[n(`h2`,{children:I(t?`test.email`:`test.send`)}),n(`div`,{class:`channel-phrase`,children:n(L,{text:e.phrase,label:I(`step.test`)})}),n(`p`,{class:`soft`,children:I(`test.help`)}),n(ut,{isEmail:t,...e,failed:e.failed||o})]})})}
function ut({session:e,sent:t,delivered:r,failed:i,problem:a,isEmail:o}){let s=n(`p`,{class:`soft`,children:[n(z,{text:a?.fix??``}),` `,o&&!e&&I(`test.emailHint`)]})
;return n(_,{children:[n(`div`,{class:`admin-rows`,role:`status`,children:[e&&n(Z,{state:`passed`,children:I(`test.received`)}),t&&n(Z,{state:`passed`,children:I(`test.sent`)}),r&&n(Z,{state:`passed`,children:I(`test.delivered`)}),a&&!i&&n(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&n(Z,{state:`failed`,children:[n(z,{text:a.text}),s]}),!a&&n(x,{children:[n(`b`,{children:I(`test.passed`)}),` `,!r&&I(`test.noReceipts`)]})]}),a&&!i&&n(`details`,{children:[n(`summary`,{children:I(`test.stuck`)}),s]})]})}
var dt=[`account`,`connect`,`templates`,`test`,`service`]
;function en({stored:t,values:r,status:i}){let a=y().find(t)!==void 0
,o=f(null)
,[l,u]=[F(r.kind),!t.base]
,d=dt.filter(e=>e!==`templates`||l===`whatsapp`)
,p=!u&&d.find(t=>t===e.value.step)||`account`
,m=d[d.indexOf(p)+1]
;h(()=>{u&&s({step:`connect`})
},[u,e.value.step]);
let g=e=>{s({step:e},{step:!0}),o.current?.focus()
}
;return n(_,{children:[n(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:d.map((e,t)=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":e===p&&`step`,disabled:u&&t>0,onClick:()=>g(e),children:[n(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),n(`section`,{class:`channel-step`,"aria-label":I(`step.${p}`),tabIndex:-1,ref:o,children:[p===`account`&&i,p===`account`&&n(ue,{stored:t,values:r,provider:l}),a&&(p===`connect`||p===`test`)&&n(x,{children:I(`unapplied`)}),p===`connect`&&n(et,{name:t.name,provider:l,onEdit:()=>g(`account`)}),p===`templates`&&n($,{stored:t,values:r}),p===`test`&&n(ct,{name:t.name,isEmail:l===`email`}),p===`service`&&n(it,{channel:t.name,name:String(r.service)}),u?n(`p`,{class:`soft`,children:I(`applyFirst`)}):m&&n(c,{primary:!a,onClick:()=>g(m),children:I(`next`,{step:I(`step.${m}`)})})]})]})}
export{en as default};