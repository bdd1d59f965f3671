import{$r as e,Ct as t,It as n,Jn as r,Nt as i,O as a,S as o,Vr as s,Zr as c,dt as l,gt as u,ni as d,ti as f,ut as p,vr as m,wn as h,wt as g,x as _,xn as v}from"./shared.js";import{a as y}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as j,g as M,nt as ee,r as te,st as ne,t as re,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{t as R}from"./Advice.js";import{c as z,s as B}from"./Fields.js";import{t as V}from"./Loaded.js";var H=[`gmail`,`microsoft`,`other`]
,U=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,W=[`smtp`,`from`,`username`,`password`,`connections`,...U]
,G=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,K={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function q({label:t,help:n,children:r}){let i=e()
,a={id:i,"aria-describedby":`${i}-notes`}
;return h(`div`,{class:`admin-field`,children:[h(`div`,{class:`name`,children:h(`label`,{for:i,children:t})}),h(`div`,{children:[h(`div`,{class:`control`,children:r(a)}),h(`div`,{id:`${i}-notes`,class:`admin-notes`,children:h(`p`,{class:`soft`,children:n})})]})]})}
function J({stored:e,values:t,keys:n}){let r=y()
,i=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,a=H.find(e=>i(K[e].values))??`other`
,o=(n=`other`)=>{let i=[...Object.keys(K[a].values),...U,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;r.put(e,{...i.reduce((e,t)=>A(e,t,void 0),t),...K[n].values})
}
,s=n=>r.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:c}=K[a]
,l=e.base?[]:[...K.other.asks,`microsoft_authentication`]
,u=n=>x(r,e).errors.some(e=>e.key===n)||n in t&&!(n in K[a].values)
,f=n.filter(e=>!c.includes(e)&&(!l.includes(e)||u(e)))
;return h(d,{children:[h(`div`,{class:`admin-fields`,children:[h(q,{label:I(`mailbox.provider`),help:I(`mailbox.${a}.help`),children:e=>h(`select`,{...e,class:`field`,value:a,onChange:({currentTarget:e})=>o(H[e.selectedIndex]),children:H.map(e=>h(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),a===`microsoft`&&h(q,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>h(`input`,{...e,class:`field`,autocomplete:`off`,value:G.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>s(e.value.replace(/[^\w.-]/g,``))})})]}),h(S,{stored:e,only:c}),!e.base&&j(`mail`)===0&&h(ie,{version:e.version,values:t}),h(S,{stored:e,only:f})]})}
function ie({version:e,values:t}){let n=y()
,r={section:`mail`,name:``,version:e}
,i=t.oauth_refresh_token?void 0:W.reduce((e,n)=>A(e,n,t[n]),{})
,a=s(i!==void 0&&ee(n.find(r)?.values,i))
;f(()=>{a.value&&n.put(r,i)
},[JSON.stringify(i)]);
let o=e=>{a.value=e,n.put(r,e?i:void 0)
}
;return i?h(`div`,{class:`admin-fields`,children:h(q,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>h(`input`,{...e,type:`checkbox`,class:`toggle`,checked:a.value,onChange:({currentTarget:e})=>o(e.checked)})})}):null}
var Y=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ae({stored:e,values:t,provider:n}){let r=y().find({section:`messaging`,name:``})
,i=y().find({section:`service`,name:String(t.service)})
,a=e=>e!==`kind`&&(n!==`email`||e in t||!Y.includes(e))
,o=T(N(`channel`),t).map(({name:e})=>e)
;return h(d,{children:[n&&h(P,{title:`${re(n)}: ${I(`guide`)}`,reveal:!e.base,children:h(`ol`,{class:`channel-guide`,children:I(`${n}.guide`).split(`
`).map(e=>h(`li`,{children:e},e))})}),r&&!r.base&&h(S,{stored:r,only:[`public_url`]}),n===`email`&&!C.value?h(J,{stored:e,values:t,keys:o.filter(a)}):h(S,{stored:e,only:C.value?void 0:o.filter(a)}),i&&!i.base&&h(d,{children:[h(`h2`,{children:I(`service.new`,{name:te(i)})}),h(`p`,{class:`soft`,children:I(`service.about`)}),h(S,{stored:i,only:[`queue`,`hours`,`flow`]})]})]})}
var oe={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>r(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:M})
;function Z({state:e,children:t}){let r={passed:i,failed:v,pending:n}[e]
;return h(`div`,{class:`channel-check is-${e}`,children:[h(r,{}),h(`div`,{children:[h(`span`,{class:`unseen`,children:[I(e),` `]}),t]})]})}
function se({name:e,provider:n,onEdit:r}){let{data:i,problem:a}=l(()=>X(e),`${e} ${O.value}`)
,{busy:o,error:s,run:c}=p(k)
,[d,f]=[i.value,n&&oe[n]]
,m=o.value||!d&&!a.value
,g=t=>({"aria-disabled":m,onClick:()=>m||c(async()=>i.value=await X(e,t))})
;return h(`div`,{class:`channel-columns`,children:[h(`div`,{children:[h(`h2`,{children:I(`check`)}),h(`div`,{class:`admin-rows`,role:`status`,children:[d?.findings.map(({text:e,fix:t})=>h(Z,{state:t?`failed`:`passed`,children:[h(R,{text:e}),t&&h(`p`,{class:`soft`,children:h(R,{text:t})})]},e)),m&&h(Z,{state:`pending`,children:I(`checking`)})]}),h(u,{text:s.value||(!d&&a.value?k(a.value.details):``)}),h(`div`,{class:`row wrap`,children:[h(t,{...g(!1),children:I(`check.again`)}),d?.usable===!1&&h(t,{onClick:r,children:I(`check.edit`)})]})]}),d?.webhook&&h(`div`,{children:[h(`h2`,{children:I(`webhook`)}),f&&h(`div`,{class:`admin-rows`,children:[h(t,{...g(!0),children:I(`register`)}),h(`p`,{class:`soft`,children:I(`register.${f}`)})]}),f!==`telegram`&&h(Q,{...d.webhook})]})]})}
function Q({url:e,verify_token:t,fields:n,instructions:r}){let i=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),n.join(`, `)]]
;return h(d,{children:[h(`p`,{children:h(R,{text:r})}),i.map(([e,t])=>t&&h(`div`,{class:`labelled`,children:[h(`span`,{class:`soft`,children:e}),h(L,{text:t,label:e})]},e))]})}
var $=30
;function ce(e){let t=l(()=>X(e.stored.name),e.stored.name)
,n=s(``)
;return h(V,{resource:t,children:({usable:t,findings:r,templates:i})=>{if(!t)return h(b,{kind:`error`,children:h(R,{text:r[0]?.text??``})});let o=i.filter(({name:e,text:t})=>a(`${e} ${m(e)} ${t}`).includes(a(n.value)))
;return h(d,{children:[h(`p`,{children:I(i.length>0?`templates.help`:`templates.none`)}),i.length>$&&h(`div`,{class:`row wrap admin-search`,children:[h(B,{label:I(`templates.search`),onSearch:e=>n.value=e}),h(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min($,o.length),count:i.length})})]}),o.slice(0,$).map(t=>h(le,{...e,template:t},t.key))]})}})}
function le({stored:e,values:t,template:n}){let r=y()
,{name:i,language:a,text:o,parameters:s,header:c}=n
,l=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===i&&(E(t,`language`)??`en`)===a)
,[u,d]=[l(t),l(e.base)]
,f=(n,i)=>{let a=A(t.template,n,i)
;r.put(e,A(t,`template`,D(a)?void 0:a))
}
,p=()=>{let e=d?.[0]??n.key
;for(let r=2
;E(t.template,e);r+=1)e=`${n.key}-${r}`;
f(e,d?.[1]??{name:i,language:a,text:o,...s.length>0&&{parameters:s},...c&&{header:c}})
}
;return h(`div`,{class:`channel-template`,children:[h(z,{checked:u!==void 0,onToggle:()=>u?f(u[0],void 0):p(),children:[h(`b`,{children:m(i)}),` (`,a.replace(`_`,`-`),`)`]}),h(`p`,{class:`soft`,dir:`auto`,children:o.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),u&&c&&h(g,{label:I(`templates.header`),type:`url`,value:String(E(u[1],`header_url`)??``),onInput:({currentTarget:e})=>f(u[0],A(u[1],`header_url`,e.value||void 0))})]})}
var ue=1e3
,de=600
;function et(e){let n=s(0)
;return h(d,{children:[h(tt,{...e},n.value),h(t,{onClick:()=>n.value+=1,children:I(`test.again`)})]})}
function tt({name:e,isEmail:t}){let n=c({})
,i=s(0)
,a=l(async()=>{let t=await r(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:n.current})
;return n.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,o=i.value>de
,u=!!a.data.value?.problem&&!a.problem.value&&!o
;return f(()=>u?ne(a,ue):void 0,[u]),h(V,{resource:a,children:e=>h(d,{children:[h(`h2`,{children:I(t?`test.email`:`test.send`)}),h(`div`,{class:`channel-phrase`,children:h(L,{text:e.phrase,label:I(`step.test`)})}),h(`p`,{class:`soft`,children:I(`test.help`)}),h(nt,{isEmail:t,...e,failed:e.failed||o})]})})}
function nt({session:e,sent:t,delivered:n,failed:r,problem:i,isEmail:a}){let o=h(`p`,{class:`soft`,children:[h(R,{text:i?.fix??``}),` `,a&&!e&&I(`test.emailHint`)]})
;return h(d,{children:[h(`div`,{class:`admin-rows`,role:`status`,children:[e&&h(Z,{state:`passed`,children:I(`test.received`)}),t&&h(Z,{state:`passed`,children:I(`test.sent`)}),n&&h(Z,{state:`passed`,children:I(`test.delivered`)}),i&&!r&&h(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),i&&r&&h(Z,{state:`failed`,children:[h(R,{text:i.text}),o]}),!i&&h(b,{children:[h(`b`,{children:I(`test.passed`)}),` `,!n&&I(`test.noReceipts`)]})]}),i&&!r&&h(`details`,{children:[h(`summary`,{children:I(`test.stuck`)}),o]})]})}
var rt=[`account`,`connect`,`templates`,`test`]
;function it({stored:e,values:n,status:r}){let i=y().find(e)!==void 0
,a=c(null)
,[s,l]=[F(n.kind),!e.base]
,u=rt.filter(e=>e!==`templates`||s===`whatsapp`)
,p=!l&&u.find(e=>e===o.value.step)||`account`
,m=u[u.indexOf(p)+1]
;f(()=>{l&&_({step:`connect`})
},[l,o.value.step]);
let g=e=>{_({step:e},{step:!0}),a.current?.focus()
}
;return h(d,{children:[h(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:u.map((e,t)=>h(`li`,{children:h(`button`,{type:`button`,"aria-current":e===p&&`step`,disabled:l&&t>0,onClick:()=>g(e),children:[h(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),h(`section`,{class:`channel-step`,"aria-label":I(`step.${p}`),tabIndex:-1,ref:a,children:[p===`account`&&r,p===`account`&&h(ae,{stored:e,values:n,provider:s}),i&&(p===`connect`||p===`test`)&&h(b,{children:I(`unapplied`)}),p===`connect`&&h(se,{name:e.name,provider:s,onEdit:()=>g(`account`)}),p===`templates`&&h(ce,{stored:e,values:n}),p===`test`&&h(et,{name:e.name,isEmail:s===`email`}),l?h(`p`,{class:`soft`,children:I(`applyFirst`)}):m&&h(t,{primary:!i,onClick:()=>g(m),children:I(`next`,{step:I(`step.${m}`)})})]})]})}
export{it as default};