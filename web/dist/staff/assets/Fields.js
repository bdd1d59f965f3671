import{At as e,Br as t,Ct as n,Gt as r,Ir as i,Lr as a,Mr as o,Nr as s,Pr as c,Sr as l,X as u,Z as d,b as f,in as p,jr as m,jt as h,kr as g,ln as _,lr as v,lt as y,mr as b,nt as x,on as S,wt as C,yr as w,zr as T}from"./shared.js";import{$ as E,B as D,D as O,G as k,H as A,I as j,J as M,K as N,O as ee,Q as te,R as P,U as ne,X as F,Z as I,_ as re,a as ie,at as L,c as ae,d as oe,et as se,f as ce,h as le,l as ue,lt as R,m as de,nt as z,o as et,p as tt,q as B,r as nt,s as V,t as rt,z as H}from"./words.js";import{n as it,r as at,t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var U=T({section:``,isNew:!1,errors:[],warnings:[]})
;function W(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var G=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function K({schema:e,base:t,onChange:n},r){let i=H(e)
;z(r,B(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function q({checked:e,onToggle:t,children:n}){return _(`label`,{class:`admin-check`,children:[_(`input`,{type:`checkbox`,checked:e,onChange:t}),_(`span`,{dir:`auto`,children:n})]})}
function J({label:e,onRemove:t}){return _(y,{bare:!0,small:!0,icon:n,iconLabel:R(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=B(r??H(t)).map(e=>String(e).trim().toLowerCase())
,a=e=>n[0]===`identify`&&i.includes(e)?` (${i.indexOf(e)+1})`:``
;return _(`div`,{class:`admin-checks`,children:P(D(t)).map(t=>_(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:rt(t)+a(t)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:i}=e
,a=B(r??H(t))
,o=l(a)
,s=e=>e.filter(e=>e!==``)
,c=z(s(o.value),a)?o.value:a
,u=t=>{o.value=t,K(e,s(t))
}
;return _(`div`,{class:`admin-rows`,children:(c.at(-1)===``?c:[...c,``]).map((e,r)=>_(`div`,{class:`row`,children:[_(Q,{schema:D(t),path:[...n,String(r+1)],value:e,base:void 0,label:i,required:!1,input:{"aria-label":R(`form.item`,{label:i,number:r+1})},onChange:e=>u(c.toSpliced(r,1,e??``))}),e!==``&&_(J,{label:String(e),onRemove:()=>u(c.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:t,value:n,base:i,label:a,onChange:o}){let s=D(e)
,c=s[`x-kind`]===`table`
,u=l(``)
,d=u.value.trim()
,f=(e,t)=>{let r=L(n,e,t)
;o(I(r)&&!z(i,{})?void 0:r)
}
,p=d!==``&&F(n,d)===void 0
,m=()=>{p&&(f(d,c?{}:``),u.value=``)
}
;return _(`div`,{class:`admin-rows`,children:[Object.entries(M(n)).map(([e,n])=>{let r={schema:s,path:[...t,e],value:n,base:F(i,e)}
;return c?_(Y,{title:e,onRemove:()=>f(e,void 0),children:_($,{...r,onChange:t=>f(e,t)})},e):_(`div`,{class:`row`,children:[_(`span`,{class:`map-key`,dir:`auto`,children:e}),_(Q,{...r,label:e,required:!0,input:{"aria-label":e},onChange:t=>f(e,t??``)}),_(J,{label:e,onRemove:()=>f(e,void 0)})]},e)}),_(`div`,{class:`row`,children:[_(`input`,{class:`field`,dir:`auto`,"aria-label":R(`form.newName`,{label:a}),value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&m()}),_(y,{icon:r,"aria-label":R(`form.addTo`,{label:a}),onClick:m,children:R(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:i,base:a,label:o}=e
,s=B(i)
,c=e=>s.toSpliced(e-1,2,...s.slice(e-1,e+1).reverse())
;return _(`div`,{class:`admin-rows`,children:[s.map((r,i)=>_(Y,{title:R(`form.item`,{label:o,number:i+1}),onRemove:()=>K(e,s.toSpliced(i,1)),onMoveUp:i>0?()=>K(e,c(i)):void 0,children:_($,{schema:D(t),path:[...n,String(i+1)],value:r,base:B(a)[i],onChange:t=>K(e,s.with(i,t))})},i)),s.length<(t.maxItems??1/0)&&_(y,{icon:r,"aria-label":R(`form.addTo`,{label:o}),onClick:()=>K(e,[...s,{}]),children:R(`form.add`)})]})}
function Y({title:e,onRemove:t,onMoveUp:n,children:r}){return _(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[_(`div`,{class:`row`,children:[_(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&_(y,{bare:!0,small:!0,icon:p,iconLabel:R(`form.moveUp`,{label:e}),onClick:n}),_(J,{label:e,onRemove:t})]}),r]})}
function tn({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let o=se(n)?n:L({},``,n)
,s=l([])
,c=[...new Set([...s.value,...Object.keys(o)])].filter(Boolean).sort()
,u=(e,t)=>{let n=L(o,e,t||void 0)
;a(Object.keys(n).some(Boolean)?n:n[``])
}
,d=(e,n)=>_(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(o,e)??``),onInput:({currentTarget:t})=>{s.value=c,u(e,t.value)
}})
;return _(`div`,{class:`admin-rows`,children:[d(``,{...i,placeholder:typeof e.default==`string`?e.default:``}),c.map(e=>_(`div`,{class:`row`,children:[_(`span`,{class:`map-key`,children:v(e)}),d(e,{lang:e,"aria-label":R(`form.translation`,{label:r,language:v(e)})})]},e)),_(`select`,{class:`field fit quiet`,"aria-label":R(`form.translateLabel`,{label:r}),value:``,onChange:({currentTarget:e})=>s.value=[...c,e.value],children:[_(`option`,{value:``,children:R(`form.translate`)}),b.filter(e=>!c.includes(e)).map(e=>_(`option`,{value:e,children:v(e)},e))]})]})}
var X=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,nn=`(${X.join(`|`)})`
,rn=RegExp(`^${nn}(?:-${nn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
;function an(e){let t=X.map(()=>[])
;for(let n
 of e){let e=rn.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=X.indexOf(r)
,c=(X.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}
function on(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${X[n]}${i>n?`-${X[i]}`:``} ${e}`)})}
var sn={from:`09:00`,to:`17:00`}
,cn=e=>new Intl.DateTimeFormat(w.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function ln(e){let t=an(B(e.value).map(String))
,n=g(()=>t!==void 0,[])
;if(!t||!n)return _(ut,{...e});let r=t=>K(e,on(t))
;return _(`div`,{class:`admin-week`,children:[t.map((e,n)=>_(un,{name:cn(n),ranges:e,onChange:e=>r(t.with(n,e))},n)),_(`div`,{class:`row wrap`,children:[_(y,{small:!0,icon:C,onClick:()=>r(t.map((e,n)=>n<5?t[0]??[]:e)),children:R(`hours.copy`)}),_(y,{small:!0,onClick:()=>r(t.map(()=>[{from:`00:00`,to:`00:00`}])),children:R(`hours.always`)})]})]})}
function un({name:e,ranges:t,onChange:n}){let i=(r,i,a)=>_(`input`,{type:`time`,class:`field fit`,"aria-label":R(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:r[a],onInput:({currentTarget:e})=>n(t.with(i,{...r,[a]:e.value}))})
,a={from:t.at(-1)?.to??``,to:``}
;return _(`div`,{class:`weekday`,children:[_(q,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[sn]),children:e}),_(`div`,{class:`admin-rows`,children:[t.length===0&&_(`span`,{class:`soft closed`,children:R(`hours.closed`)}),t.map((o,s)=>_(`div`,{class:`row wrap`,children:[i(o,s,`from`),`–`,i(o,s,`to`),s===0?_(y,{bare:!0,small:!0,icon:r,iconLabel:R(`hours.add`,{day:e}),onClick:()=>n([...t,a])}):_(J,{label:`${e} ${s+1}`,onRemove:()=>n(t.toSpliced(s,1))}),o.to&&o.to<=o.from&&_(`span`,{class:`soft small-text`,children:R(o.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},s))]})]})}
function dn(e){let t=B(e.value).map(String)
,n=l(``)
,i=()=>{n.value&&K(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return _(`div`,{class:`admin-rows`,children:[_(`ul`,{class:`admin-checks`,children:t.map(n=>_(`li`,{class:`chip`,children:[n,_(J,{label:n,onRemove:()=>K(e,t.toSpliced(t.indexOf(n),1))})]},n))}),_(`div`,{class:`row`,children:[_(`input`,{type:`date`,class:`field fit`,"aria-label":R(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),_(y,{icon:r,"aria-label":R(`form.addTo`,{label:e.label}),onClick:i,children:R(`form.add`)})]})]})}
var er=[`tls`,`starttls`,`none`]
,tr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function nr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function rr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ir({path:e,value:t,label:n,input:r,onChange:i}){let a=e[0]===`imap`?`imap`:`smtp`
,o=l(null)
,s=String(t??``)
;if(E(t)){let e=s.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return _(`div`,{class:`row`,children:[_(`input`,{...r,class:`field stored`,readOnly:!0,value:e||R(`secret.stored`)}),_(y,{"aria-label":R(`secret.replaceLabel`,{label:n}),onClick:()=>i(void 0),children:R(`secret.replace`)})]})}let c=nr(a,s)??{host:s,port:``,encryption:`starttls`}
,u=o.value&&o.value.value===t?o.value.server:c
,d=e=>{let t={...u,...e}
;o.value={server:t,value:rr(a,t)},i(o.value.value)
}
,f=e=>d({port:e,encryption:[`tls`,`starttls`].find(t=>tr[a][t]===e)??u.encryption})
;return _(`div`,{class:`admin-rows`,children:[_(`input`,{...r,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${a}.example.com`,value:u.host,onInput:({currentTarget:e})=>d({host:e.value})}),u.host!==t&&_(`div`,{class:`row wrap`,children:[_(`span`,{"aria-hidden":`true`,children:R(`mail.port`)}),_(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${R(`mail.port`)}`,placeholder:tr[a][u.encryption],value:u.port,onInput:({currentTarget:e})=>f(e.value.replace(/\D/g,``))}),_(`select`,{class:`field fit`,"aria-label":`${n}: ${R(`mail.encryption`)}`,value:u.encryption,onChange:({currentTarget:e})=>d({encryption:er[e.selectedIndex]??`tls`}),children:er.map(e=>_(`option`,{value:e,children:R(`mail.${e}`)},e))})]})]})}
function ar({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return _(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function or({value:e,input:t,onChange:n}){let r=o(null)
,i=`[${R(`mail.agent`)}]`
,a=()=>n(r.current?.value.replaceAll(i,`{{ agent }}`)||void 0)
,s=()=>{r.current?.setRangeText(i,r.current.selectionStart,r.current.selectionEnd,`end`),r.current?.focus(),a()
}
;return _(`div`,{class:`admin-rows`,children:[_(`textarea`,{...t,ref:r,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,i),onInput:a}),_(y,{small:!0,onClick:s,children:R(`mail.agent`)})]})}
var sr=200
;function cr({label:e,onSearch:t}){let n=o(void 0)
;return i(()=>()=>clearTimeout(n.current),[]),_(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),sr)
}})}
var lr=20
,ur=[1,2,3,4,5]
;function Z(e,t,n){let r=st()
,i=l(``)
,o=d(()=>ee(e,{q:i.peek(),limit:lr}),e,`${re} ${i}`)
,s=g(()=>t,[])
,{entries:c=[],built_in:u=[],total:f=0}=o.data.value??{}
,p=r.entries.value.filter(t=>t.section===e)
,h=(t,n)=>({name:t,label:nt({section:e,name:t,values:n})})
,v=m(U)
,y=t=>v.section===e&&v.name===t
,b=[...u.map(e=>h(e)),...c.map(({name:e,values:t})=>h(e,t)),...p.map(({name:e,values:t})=>h(e,t))].filter(({name:e})=>!y(e)&&!p.some(t=>t.name===e&&!t.values))
,S=new Map(b.map(e=>[e.name,e]))
,C=[...new Set([...s,...S.keys(),...t])].map(e=>S.get(e)??h(e))
,w=e=>C.some(t=>t!==e&&t.label===e.label)
,T=C.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!i.value
;return{options:T,search:_(a,{children:[(f>lr||i.value)&&_(a,{children:[_(cr,{label:R(`reference.search`,{label:n}),onSearch:e=>i.value=e}),_(`span`,{class:`soft small-text`,role:`status`,children:R(`reference.found`,{shown:c.length,count:f})})]}),E&&_(`p`,{class:`soft`,children:[R(`reference.none`),` `,_(ct,{to:{section:e},children:oe(e)})]}),_(x,{text:o.problem.value?ie(o.problem.value.details):``})]}),isNone:E}}
function dr({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:o}){let{options:s,search:c,isNone:l}=Z(e[`x-section`]??``,B(t).map(String),n)
;return _(`div`,{class:`admin-rows`,children:[_(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[_(`option`,{value:``,children:o??R(r?`form.choose`:`form.none`)}),s.map(({name:e,label:t})=>_(`option`,{value:e,children:t},e))]}),!(o&&l)&&c]})}
function ei(e){let{schema:t,value:n,label:r}=e
,i=B(n??H(t)).map(String)
,{options:a,search:o}=Z(D(t)[`x-section`]??``,i,r)
;return _(`div`,{class:`admin-rows`,children:[o,_(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>_(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:n},t))})]})}
function ti({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=Z(`skill`,Object.keys(M(e)),n)
,o=(n,i)=>{let a=L(e,n,i)
;r(I(a)&&!z(t,{})?void 0:a)
}
;return _(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=F(e,t)
;return _(`div`,{class:`row skill`,children:[_(q,{checked:r!==void 0,onToggle:()=>o(t,r===void 0?1:void 0),children:n}),r!==void 0&&_(`select`,{class:`field fit`,"aria-label":R(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>o(t,Number(e.value)),children:ur.map(e=>_(`option`,{value:e,children:R(`skill.level`,{level:e})},e))})]},t)})]})}
var ni=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ri({schema:e,path:t,value:n,base:r,input:i,onChange:o}){let s=c()
,l=e[`x-kind`]===`integer`
,u=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ni:[]
,d={...i,class:`field ${l?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>o(l&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(r).includes(`
`)?_(`textarea`,{rows:4,...d}):u.length===0?_(`input`,{autocomplete:`off`,...d}):_(a,{children:[_(`input`,{autocomplete:`off`,list:s,...d}),_(`datalist`,{id:s,children:u.map(e=>_(`option`,{value:e},e))})]})}
function ii({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?_(`select`,{...r,class:`field`,value:t===void 0?``:String(N(t)),onChange:({currentTarget:e})=>i(e.value?N(e.value):void 0),children:[_(`option`,{value:``,children:R(`form.default`)}),_(`option`,{value:`true`,children:R(`value.yes`)}),_(`option`,{value:`false`,children:R(`value.no`)})]}):_(`input`,{...r,type:`checkbox`,class:`toggle`,checked:N(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===N(n??e.default)?n:t)})}
function ai({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let o=t=>String(t??e.default??``).trim().toLowerCase()
;return _(`select`,{...i,class:`field`,value:o(t),onChange:({currentTarget:{value:e}})=>a(e===o(n)?n:e||void 0),children:[e.default===void 0&&_(`option`,{value:``,children:R(r?`form.choose`:`form.default`)}),P(e).map(e=>_(`option`,{value:e,children:rt(e)},e))]})}
function oi({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let o=de(e[`x-kind`])
,s=tt(e.default,o)
,c=l(null)
,u=tt(n,o)
,d=/keep$|period$/.test(t.at(-1)??``)
,{text:f,unit:p}=c.value&&c.value.value===n?c.value:{text:String(u?.count??n??``),unit:(u??s)?.unit??o[d?0:2]}
,m=o.filter((e,t)=>e===p||j.value||t<(d?2:4))
,h=(e,t)=>{c.value={text:e,unit:t,value:le(e,t,o)},a(c.value.value)
}
;return _(`div`,{class:`row`,children:[_(`input`,{...i,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:f,placeholder:s?.unit===p?String(s.count):``,onInput:({currentTarget:e})=>h(e.value,p)}),_(`select`,{class:`field fit`,"aria-label":R(`form.unit`,{label:r}),value:p.symbol,onChange:({currentTarget:e})=>h(f,m[e.selectedIndex]??p),children:m.map(({symbol:e,name:t})=>_(`option`,{value:e,children:et(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function si(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=P(t.anyOf?.[1])
,o=e=>String(e).trim().toLowerCase()===a
;return _(`div`,{class:`row wrap`,children:[_(oi,{...e,schema:{...t.anyOf?.[0],default:t.default},value:o(n)?void 0:n}),_(`label`,{class:`admin-check`,children:[_(`input`,{type:`checkbox`,checked:o(n),onChange:({currentTarget:{checked:e}})=>i(e?a:o(r)?void 0:r)}),rt(a)]})]})}
var ci=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function li({schema:t,path:n,value:r,base:i,label:a,required:c,input:u,onChange:d}){let f=o(null)
,p=l(!1)
,m=l(!1)
;if(s(()=>{p.value&&f.current?.querySelector(`.field`)?.focus()
},[p.value]),E(r)&&!p.value){let e=String(r).replace(/^\(hidden[^)]*\)\s*/,``)
;return _(`div`,{class:`row`,children:[_(`input`,{...u,class:`field stored`,readOnly:!0,value:e?`${e}/…`:R(`secret.stored`)}),_(y,{"aria-label":R(`secret.replaceLabel`,{label:a}),onClick:()=>p.value=!0,children:R(`secret.replace`)}),!c&&_(y,{bare:!0,"aria-label":R(`form.removeLabel`,{label:a}),onClick:()=>d(void 0),children:R(`form.remove`)})]})}let g=t.description??``
,v=/\bPEM\b|JSON key|\.p8/.test(g)
,b=v||te(r)||[`url`,`upstream`].includes(n.at(-1)??``)
,x={...u,class:`field`,spellcheck:!1,value:E(r)?``:String(r??``),placeholder:E(r)?R(`secret.unchanged`):``,onInput:({currentTarget:e})=>d(e.value||(p.value?i:void 0))}
,S=()=>{m.value=!0,d(ci())
}
;return _(`div`,{class:`row`,ref:f,children:[v?_(`textarea`,{rows:3,...x}):b||m.value?_(`input`,{autocomplete:`off`,...x}):_(`input`,{type:`password`,autocomplete:`new-password`,...x}),!b&&_(y,{bare:!0,icon:m.value?h:e,iconLabel:R(m.value?`secret.hide`:`secret.show`),onClick:()=>m.value=!m.value}),g.includes(`whsec_`)&&_(y,{onClick:S,children:R(`secret.generate`)})]})}
function ui(e){let{schema:n,value:r,base:i,label:a,input:o,onChange:s}=e
,c=B(r)
,l=B(i)
,u=c.length>0?c:[``]
;return _(`div`,{class:`admin-rows`,children:[u.map((r,c)=>t(li,{...e,key:u.length-c,schema:{...D(n),description:n.description},value:r,base:l[c-(u.length-l.length)],required:e.required&&u.length===1,label:c===0?a:R(`secret.previous`,{label:a}),input:c===0?o:{"aria-label":R(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?u.toSpliced(c,1):u.with(c,e)
;s(t.length>1||Array.isArray(i)?t:t[0])
}})),l.length===1&&c.length===1&&_(y,{small:!0,onClick:()=>s([``,...l]),children:R(`secret.rotate`)})]})}
function di({value:e,onChange:t}){let n=st()
,{busy:r,error:i,run:a}=u(ie)
,o=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return _(`div`,{class:`admin-rows`,children:[_(`p`,{role:`status`,children:R(o)}),_(y,{disabled:r.value,onClick:()=>void a(async()=>t(await n.generateKey())),children:R(`key.generate`)}),_(x,{text:i.value})]})}
function ea(e,t){return t.at(-1)===`key_sha256`?!1:A(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=m(U)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return _(a,{...e});let o=`${t}.${i.join(`.`)}`
;if(o===`hours.open`)return _(ln,{...e});if(o===`hours.closed`)return _(dn,{...e});if(o===`key.key_sha256`)return _(di,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(o))return _(ir,{...e});if(o===`channel.since`)return _(ar,{...e});if(o===`channel.signature`)return _(or,{...e});if(A(r))return r[`x-kind`]===`list`?_(ui,{...e}):_(li,{...e});switch(r[`x-kind`]){case`boolean`:return _(ii,{...e});case`choice`:return _(ai,{...e});case`duration`:case`size`:return _(oi,{...e});case`either`:return _(si,{...e});case`localized`:return _(tn,{...e});case`reference`:return _(dr,{...e});case`list`:return _(ta,{...e});case`map`:return i.at(-1)===`skills`?_(ti,{...e}):_(dt,{...e});case`named`:return _(dt,{...e});case`tables`:return _(en,{...e});default:return _(ri,{...e})}}
function ta(e){let t=D(e.schema)[`x-kind`]
;return _(t===`reference`?ei:t===`choice`?lt:ut,{...e})}
var na=`basics`
,ra=`advanced`
,ia=8
,aa=256
;function oa(e,t){let n=e[`x-groups`]
,r=!n||t.length<=ia
,i=({name:t})=>t===e[`x-tag`]
,a=e=>r||e.required||i(e)?na:e.schema[`x-group`]??ra
,o=e=>i(e)?-1:e.schema[`x-position`]??aa
,s=t.toSorted((e,t)=>o(e)-o(t))
;return[...new Set([na,...n??[],ra])].map(e=>({name:e,keys:s.filter(t=>a(t)===e)})).filter(e=>e.keys.length>0)}
function sa(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return oa(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.ofVariant&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function ca(e,t){let{section:n,field:r=``}=f.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&f.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:o,isNew:s,errors:c}=m(U)
,l=ne(e,n)
,u=({name:e})=>W(c,[...t,e],!0).length>0
,d=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,f=e=>i?i.includes(e.name):!(ae(o,[...t,e.name])||d(e))||u(e)
,p=(t,r)=>{let i=L(n,t,r)
;a((k(e,i)===k(e,n)?[]:l.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,h=({name:i,schema:a,required:o},s,c)=>_(to,{schema:i===e[`x-tag`]?la(a,k(e,n)):a,path:[...t,i],value:F(n,i),base:F(r,i),required:o,isAlone:c.length===1,onChange:e=>p(i,e)},i)
,g=({name:e})=>!s&&!z(F(n,e),F(r,e))
,v=({name:e,keys:n})=>{let r=n.map(e=>ca(o,[...t,e.name])).find(Boolean)
,i=n.map(e=>ue(o,[...t,e.name])).filter(t=>t!==V(e))
,a=r||n.find(u)?.name||n.some(g)||e===`appearance`
;return _(ot,{title:V(e),summary:i.join(` · `),reveal:a,children:_(`div`,{class:`admin-fields`,children:n.map(h)})},`#${e}`)}
,y=oa(e,l.filter(f))
;return _(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(h):v(e))})}
var la=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function ua({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:a,errors:o,warnings:s}=m(U)
;return _(`div`,{id:e,class:`admin-notes`,children:[W([...o,...s],n,!r).map(e=>_(`p`,{class:o.includes(e)?`error`:`warning`,children:[_(S,{size:`small`}),_(at,{text:e.message,section:i,name:a,path:n})]},e.message)),_(it,{section:i,path:n,schema:t}),(t[`x-level`]??0)>O.value&&_(`p`,{children:R(`form.level`,{level:t[`x-level`]??0})})]})}
var da
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>da=f.peek(),!0);
function eo(e){let t=o(null)
;return i(()=>{let n=t.current
;e&&e!==da&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function to({isAlone:e,...t}){let{section:n,isNew:r,errors:i,inherited:a}=m(U)
,o=F(a,t.path.join(`.`))
,s=o===void 0?t:{...t,schema:{...t.schema,default:o}}
,{schema:l,path:u,value:d,base:f,required:p,onChange:h}=s
,g=c()
,v=ca(n,u)
,y=eo(v)
,b=ue(n,u)
,x=l[`x-kind`]
,S=!z(d,f)
,C=x===`table`||x===`tables`||x===`named`
,w=W(i,u,!0).length>0
,T=_(ua,{id:`${g}-notes`,schema:l,path:u,hasFields:C})
;if(x===`table`){let t=_($,{...s,onChange:e=>h(I(e)&&!z(f,{})?void 0:e)})
;return _(`div`,{ref:y,children:e?t:_(ot,{title:b,reveal:v||S||w,children:[T,t]})})}let E=ea(l,u)
,D=E?`label`:`span`
,O={"aria-describedby":`${g}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${g}-label`,...O}
,M=S&&!r&&!C
,N=[`admin-field`,C&&`wide`,M&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return _(`div`,{ref:y,class:N,tabIndex:v?-1:void 0,"data-key":u.join(`.`),...k,children:[_(`div`,{class:e&&b===V(l[`x-group`]??``)&&!j.value?`unseen`:`name`,children:[_(D,{id:`${g}-label`,...E&&{for:g},children:b}),j.value&&_(`code`,{class:`soft`,children:u.at(-1)}),p&&_(`span`,{class:`soft small-text`,children:R(`form.required`)})]}),_(`div`,{children:[_(`div`,{class:`control`,children:_(Q,{...s,label:b,input:{id:g,...O,"aria-invalid":w||void 0}})}),M&&_(`p`,{class:`was`,children:A(l)&&f!==void 0?R(`form.wasSecret`):R(`form.was`,{value:ce(l,f)})}),T]})]})}
export{ii as a,q as c,K as d,G as f,ea as i,Y as l,W as m,sa as n,dr as o,U as p,Q as r,cr as s,$ as t,J as u};