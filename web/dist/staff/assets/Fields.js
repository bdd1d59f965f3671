import{Br as y,Bt as rn,Dr as oa,Lr as r,Mr as i,Mt as a,Nt as o,Qr as s,Xr as c,Yr as l,Zr as u,at as d,dt as f,ei as p,gn as m,ii as h,it as g,mn as _,qr as v,ri as e,ti as b,tn as C,vt as S,x,yn as w,zt as T}from"./shared.js";import{$ as ee,B,D,F,J,K,L,Q,U,V,W,Y,Z,_ as te,a as ne,c as re,d as ie,et,f as oe,h as se,l as ce,m as le,nt,o as de,ot as R,p as ae,q,r as tt,s as E,t as P,tt as H,ut as N,z}from"./words.js";import{c as ue,n as rt,s as it,t as at}from"./Prose.js";import{t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var G=e({section:``,isNew:!1,errors:[],warnings:[]})
;function A(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var O=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function k({schema:e,base:t,onChange:n},r){let i=B(e)
;Q(r,J(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function I({checked:e,onToggle:t,children:n}){return w(`label`,{class:`admin-check`,children:[w(`input`,{type:`checkbox`,checked:e,onChange:t}),w(`span`,{dir:`auto`,children:n})]})}
function X({label:e,onRemove:t}){return w(S,{bare:!0,small:!0,icon:a,iconLabel:N(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=J(r??B(t)).map(e=>String(e).trim().toLowerCase())
;return w(`div`,{class:`admin-checks`,children:z(V(t)).map(t=>w(I,{checked:i.includes(t),onToggle:()=>k(e,O(i,t)),children:P(t)+(n[0]===`identify`&&i.includes(t)?` (${i.indexOf(t)+1})`:``)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:i}=e
,a=J(r??B(t))
,o=y(a)
,s=e=>e.filter(e=>e!==``)
,c=Q(s(o.value),a)?o.value:a
,l=t=>{o.value=t,k(e,s(t))
}
;return w(`div`,{class:`admin-rows`,children:(c.at(-1)===``?c:[...c,``]).map((e,r)=>w(`div`,{class:`row`,children:[w(M,{schema:V(t),path:[...n,String(r+1)],value:e,base:void 0,label:i,required:!1,input:{"aria-label":N(`form.item`,{label:i,number:r+1})},onChange:e=>l(c.toSpliced(r,1,e??``))}),e!==``&&w(X,{label:String(e),onRemove:()=>l(c.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:t,value:n,base:r,label:i,onChange:a}){let o=V(e)
,s=o[`x-kind`]===`table`
,c=y(``)
,l=c.value.trim()
,u=(e,t)=>{let i=R(n,e,t)
;a(ee(i)&&!Q(r,{})?void 0:i)
}
,d=l!==``&&Z(n,l)===void 0
,f=()=>{d&&(u(l,s?{}:``),c.value=``)
}
;return w(`div`,{class:`admin-rows`,children:[Object.entries(Y(n)).map(([e,n])=>{let i={schema:o,path:[...t,e],value:n,base:Z(r,e)}
;return s?w(tn,{title:e,onRemove:()=>u(e,void 0),children:w($,{...i,onChange:t=>u(e,t)})},e):w(`div`,{class:`row`,children:[w(`span`,{class:`map-key`,dir:`auto`,children:e}),w(M,{...i,label:e,required:!0,input:{"aria-label":e},onChange:t=>u(e,t??``)}),w(X,{label:e,onRemove:()=>u(e,void 0)})]},e)}),w(`div`,{class:`row`,children:[w(`input`,{class:`field`,dir:`auto`,"aria-label":N(`form.newName`,{label:i}),value:c.value,onInput:({currentTarget:e})=>c.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&f()}),w(S,{icon:C,"aria-label":N(`form.addTo`,{label:i}),onClick:f,children:N(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:r,base:i,label:a}=e
,o=J(r)
;return w(`div`,{class:`admin-rows`,children:[o.map((r,s)=>w(tn,{title:N(`form.item`,{label:a,number:s+1}),onRemove:()=>k(e,o.toSpliced(s,1)),onMoveUp:s>0?()=>k(e,(e=>o.toSpliced(e-1,2,...o.slice(e-1,e+1).reverse()))(s)):void 0,children:w($,{schema:V(t),path:[...n,String(s+1)],value:r,base:J(i)[s],onChange:t=>k(e,o.with(s,t))})},s)),o.length<(t.maxItems??1/0)&&w(S,{icon:C,"aria-label":N(`form.addTo`,{label:a}),onClick:()=>k(e,[...o,{}]),children:N(`form.add`)})]})}
function tn({title:e,onRemove:t,onMoveUp:n,children:r}){return w(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[w(`div`,{class:`row`,children:[w(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&w(S,{bare:!0,small:!0,icon:_,iconLabel:N(`form.moveUp`,{label:e}),onClick:n}),w(X,{label:e,onRemove:t})]}),r]})}
function nn({schema:e,path:t,value:n,label:r,input:a,onChange:o}){let s=nt(n)?n:R({},``,n)
,c=y([])
,l=[...new Set([...c.value,...Object.keys(s)])].filter(Boolean).sort()
,u=(e,t)=>{let n=R(s,e,t||void 0)
;o(Object.keys(n).some(Boolean)?n:n[``])
}
,d=(e,n)=>w(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(Z(s,e)??``),onInput:({currentTarget:t})=>{c.value=l,u(e,t.value)
}})
;return w(`div`,{class:`admin-rows`,children:[d(``,{...a,placeholder:typeof e.default==`string`?e.default:``}),l.map(e=>w(`div`,{class:`row`,children:[w(`span`,{class:`map-key`,children:oa(e)}),d(e,{lang:e,"aria-label":N(`form.translation`,{label:r,language:oa(e)})})]},e)),w(`select`,{class:`field fit quiet`,"aria-label":N(`form.translateLabel`,{label:r}),value:``,onChange:({currentTarget:e})=>c.value=[...l,e.value],children:[w(`option`,{value:``,children:N(`form.translate`)}),i.filter(e=>!l.includes(e)).map(e=>w(`option`,{value:e,children:oa(e)},e))]})]})}
var j=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,t=`(${j.join(`|`)})`
,an=RegExp(`^${t}(?:-${t})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
,on={from:`09:00`,to:`17:00`}
,sn=e=>new Intl.DateTimeFormat(r.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function cn(e){let t=function(e){let t=j.map(()=>[])
;for(let n
 of e){let e=an.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=j.indexOf(r)
,c=(j.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}(J(e.value).map(String))
,n=v(()=>t!==void 0,[])
;if(!t||!n)return w(ut,{...e});let r=t=>k(e,function(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${j[n]}${i>n?`-${j[i]}`:``} ${e}`)})}(t))
;return w(`div`,{class:`admin-week`,children:[t.map((e,n)=>w(ln,{name:sn(n),ranges:e,onChange:e=>r(t.with(n,e))},n)),w(`div`,{class:`row wrap`,children:[w(S,{small:!0,icon:o,onClick:()=>r(t.map((e,n)=>n<5?t[0]??[]:e)),children:N(`hours.copy`)}),w(S,{small:!0,onClick:()=>r(t.map(()=>[{from:`00:00`,to:`00:00`}])),children:N(`hours.always`)})]})]})}
function ln({name:e,ranges:t,onChange:n}){let r=(r,i,a)=>w(`input`,{type:`time`,class:`field fit`,"aria-label":N(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:r[a],onInput:({currentTarget:e})=>n(t.with(i,{...r,[a]:e.value}))})
,i={from:t.at(-1)?.to??``,to:``}
;return w(`div`,{class:`weekday`,children:[w(I,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[on]),children:e}),w(`div`,{class:`admin-rows`,children:[t.length===0&&w(`span`,{class:`soft closed`,children:N(`hours.closed`)}),t.map((a,o)=>w(`div`,{class:`row wrap`,children:[r(a,o,`from`),`–`,r(a,o,`to`),o===0?w(S,{bare:!0,small:!0,icon:C,iconLabel:N(`hours.add`,{day:e}),onClick:()=>n([...t,i])}):w(X,{label:`${e} ${o+1}`,onRemove:()=>n(t.toSpliced(o,1))}),a.to&&a.to<=a.from&&w(`span`,{class:`soft small-text`,children:N(a.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},o))]})]})}
function un(e){let t=J(e.value).map(String)
,n=y(``)
,r=()=>{n.value&&k(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return w(`div`,{class:`admin-rows`,children:[w(`ul`,{class:`admin-checks`,children:t.map(n=>w(`li`,{class:`chip`,children:[n,w(X,{label:n,onRemove:()=>k(e,t.toSpliced(t.indexOf(n),1))})]},n))}),w(`div`,{class:`row`,children:[w(`input`,{type:`date`,class:`field fit`,"aria-label":N(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&r()}),w(S,{icon:C,"aria-label":N(`form.addTo`,{label:e.label}),onClick:r,children:N(`form.add`)})]})]})}
var dn=[`tls`,`starttls`,`none`]
,er={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function tr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function nr({path:e,value:t,label:n,input:r,onChange:i}){let a=e[0]===`imap`?`imap`:`smtp`
,o=y(null)
,s=String(t??``)
;if(H(t)){let e=s.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return w(`div`,{class:`row`,children:[w(`input`,{...r,class:`field stored`,readOnly:!0,value:e||N(`secret.stored`)}),w(S,{"aria-label":N(`secret.replaceLabel`,{label:n}),onClick:()=>i(void 0),children:N(`secret.replace`)})]})}let c=function(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}(a,s)??{host:s,port:``,encryption:`starttls`}
,l=o.value&&o.value.value===t?o.value.server:c
,u=e=>{let t={...l,...e}
;o.value={server:t,value:tr(a,t)},i(o.value.value)
}
;return w(`div`,{class:`admin-rows`,children:[w(`input`,{...r,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${a}.example.com`,value:l.host,onInput:({currentTarget:e})=>u({host:e.value})}),l.host!==t&&w(`div`,{class:`row wrap`,children:[w(`span`,{"aria-hidden":`true`,children:N(`mail.port`)}),w(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${N(`mail.port`)}`,placeholder:er[a][l.encryption],value:l.port,onInput:({currentTarget:e})=>(e=>u({port:e,encryption:[`tls`,`starttls`].find(t=>er[a][t]===e)??l.encryption}))(e.value.replace(/\D/g,``))}),w(`select`,{class:`field fit`,"aria-label":`${n}: ${N(`mail.encryption`)}`,value:l.encryption,onChange:({currentTarget:e})=>u({encryption:dn[e.selectedIndex]??`tls`}),children:dn.map(e=>w(`option`,{value:e,children:N(`mail.${e}`)},e))})]})]})}
function rr({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return w(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function ir({value:e,input:t,onChange:n}){let r=c(null)
,i=`[${N(`mail.agent`)}]`
,a=()=>n(r.current?.value.replaceAll(i,`{{ agent }}`)||void 0)
,o=()=>{r.current?.setRangeText(i,r.current.selectionStart,r.current.selectionEnd,`end`),r.current?.focus(),a()
}
;return w(`div`,{class:`admin-rows`,children:[w(`textarea`,{...t,ref:r,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,i),onInput:a}),w(S,{small:!0,onClick:o,children:N(`mail.agent`)})]})}
var ar=200
;function or({label:e,onSearch:t}){let n=c(void 0)
;return p(()=>()=>clearTimeout(n.current),[]),w(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),ar)
}})}
var sr=20
,cr=[1,2,3,4,5]
;function lr(e,t,n){let r=st()
,i=y(``)
,a=d(()=>D(e,{q:i.peek(),limit:sr}),e,`${te} ${i}`)
,o=v(()=>t,[])
,{entries:s=[],built_in:c=[],total:u=0}=a.data.value??{}
,p=r.entries.value.filter(t=>t.section===e)
,m=(t,n)=>({name:t,label:tt({section:e,name:t,values:n})})
,h=l(G)
,g=[...c.map(e=>m(e)),...s.map(({name:e,values:t})=>m(e,t)),...p.map(({name:e,values:t})=>m(e,t))].filter(({name:t})=>!(t=>h.section===e&&h.name===t)(t)&&!p.some(e=>e.name===t&&!e.values))
,_=new Map(g.map(e=>[e.name,e]))
,C=[...new Set([...o,..._.keys(),...t])].map(e=>_.get(e)??m(e))
,S=C.map(e=>(e=>C.some(t=>t!==e&&t.label===e.label))(e)?{...e,label:`${e.label} (${e.name})`}:e)
,x=a.data.value!==null&&S.length===0&&!i.value
;return{options:S,search:w(b,{children:[(u>sr||i.value)&&w(b,{children:[w(or,{label:N(`reference.search`,{label:n}),onSearch:e=>i.value=e}),w(`span`,{class:`soft small-text`,role:`status`,children:N(`reference.found`,{shown:s.length,count:u})})]}),x&&w(`p`,{class:`soft`,children:[N(`reference.none`),` `,w(ct,{to:{section:e},children:ie(e)})]}),w(f,{text:a.problem.value?ne(a.problem.value.details):``})]}),isNone:x}}
function ur({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:o}){let{options:s,search:c,isNone:l}=lr(e[`x-section`]??``,J(t).map(String),n)
;return w(`div`,{class:`admin-rows`,children:[w(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[w(`option`,{value:``,children:o??N(r?`form.choose`:`form.none`)}),s.map(({name:e,label:t})=>w(`option`,{value:e,children:t},e))]}),!(o&&l)&&c]})}
function dr(e){let{schema:t,value:n,label:r}=e
,i=J(n??B(t)).map(String)
,{options:a,search:o}=lr(V(t)[`x-section`]??``,i,r)
;return w(`div`,{class:`admin-rows`,children:[o,w(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>w(I,{checked:i.includes(t),onToggle:()=>k(e,O(i,t)),children:n},t))})]})}
function ei({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=lr(`skill`,Object.keys(Y(e)),n)
,o=(n,i)=>{let a=R(e,n,i)
;r(ee(a)&&!Q(t,{})?void 0:a)
}
;return w(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=Z(e,t)
;return w(`div`,{class:`row skill`,children:[w(I,{checked:r!==void 0,onToggle:()=>o(t,r===void 0?1:void 0),children:n}),r!==void 0&&w(`select`,{class:`field fit`,"aria-label":N(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>o(t,Number(e.value)),children:cr.map(e=>w(`option`,{value:e,children:N(`skill.level`,{level:e})},e))})]},t)})]})}
var ti=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ni({schema:e,path:t,value:n,base:r,input:i,onChange:a}){let o=s()
,c=e[`x-kind`]===`integer`
,l=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ti:[]
,u={...i,class:`field ${c?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>a(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return t.at(-1)===`parameters`?w(`textarea`,{rows:10,spellcheck:!1,...u}):[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(r).includes(`
`)?w(`textarea`,{rows:4,...u}):l.length===0?w(`input`,{autocomplete:`off`,...u}):w(b,{children:[w(`input`,{autocomplete:`off`,list:o,...u}),w(`datalist`,{id:o,children:l.map(e=>w(`option`,{value:e},e))})]})}
function ri({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?w(`select`,{...r,class:`field`,value:t===void 0?``:String(q(t)),onChange:({currentTarget:e})=>i(e.value?q(e.value):void 0),children:[w(`option`,{value:``,children:N(`form.default`)}),w(`option`,{value:`true`,children:N(`value.yes`)}),w(`option`,{value:`false`,children:N(`value.no`)})]}):w(`input`,{...r,type:`checkbox`,class:`toggle`,checked:q(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===q(n??e.default)?n:t)})}
function ii({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let o=t=>String(t??e.default??``).trim().toLowerCase()
;return w(`select`,{...i,class:`field`,value:o(t),onChange:({currentTarget:{value:e}})=>a(e===o(n)?n:e||void 0),children:[e.default===void 0&&w(`option`,{value:``,children:N(r?`form.choose`:`form.default`)}),z(e).map(e=>w(`option`,{value:e,children:P(e)},e))]})}
function ai({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let o=le(e[`x-kind`])
,s=ae(e.default,o)
,c=y(null)
,l=ae(n,o)
,u=/keep$|period$/.test(t.at(-1)??``)
,{text:d,unit:f}=c.value&&c.value.value===n?c.value:{text:String(l?.count??n??``),unit:(l??s)?.unit??o[u?0:2]}
,p=o.filter((e,t)=>e===f||L.value||t<(u?2:4))
,m=(e,t)=>{c.value={text:e,unit:t,value:se(e,t,o)},a(c.value.value)
}
;return w(`div`,{class:`row`,children:[w(`input`,{...i,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:d,placeholder:s?.unit===f?String(s.count):``,onInput:({currentTarget:e})=>m(e.value,f)}),w(`select`,{class:`field fit`,"aria-label":N(`form.unit`,{label:r}),value:f.symbol,onChange:({currentTarget:e})=>m(d,p[e.selectedIndex]??f),children:p.map(({symbol:e,name:t})=>w(`option`,{value:e,children:de(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function oi(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=z(t.anyOf?.[1])
,o=e=>String(e).trim().toLowerCase()===a
;return w(`div`,{class:`row wrap`,children:[w(ai,{...e,schema:{...t.anyOf?.[0],default:t.default},value:o(n)?void 0:n}),w(`label`,{class:`admin-check`,children:[w(`input`,{type:`checkbox`,checked:o(n),onChange:({currentTarget:{checked:e}})=>i(e?a:o(r)?void 0:r)}),P(a)]})]})}
var si=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function ci({schema:e,path:t,value:n,base:r,label:i,required:a,input:o,onChange:s}){let l=c(null)
,d=y(!1)
,f=y(!1)
;if(u(()=>{d.value&&l.current?.querySelector(`.field`)?.focus()
},[d.value]),H(n)&&!d.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return w(`div`,{class:`row`,children:[w(`input`,{...o,class:`field stored`,readOnly:!0,value:e?`${e}/…`:N(`secret.stored`)}),w(S,{"aria-label":N(`secret.replaceLabel`,{label:i}),onClick:()=>d.value=!0,children:N(`secret.replace`)}),!a&&w(S,{bare:!0,"aria-label":N(`form.removeLabel`,{label:i}),onClick:()=>s(void 0),children:N(`form.remove`)})]})}let p=e.description??``
,m=/\bPEM\b|JSON key|\.p8/.test(p)
,h=m||et(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,g={...o,class:`field`,spellcheck:!1,value:H(n)?``:String(n??``),placeholder:H(n)?N(`secret.unchanged`):``,onInput:({currentTarget:e})=>s(e.value||(d.value?r:void 0))}
,_=()=>{f.value=!0,s(si())
}
;return w(`div`,{class:`row`,ref:l,children:[m?w(`textarea`,{rows:3,...g}):h||f.value?w(`input`,{autocomplete:`off`,...g}):w(`input`,{type:`password`,autocomplete:`new-password`,...g}),!h&&w(S,{bare:!0,icon:f.value?rn:T,iconLabel:N(f.value?`secret.hide`:`secret.show`),onClick:()=>f.value=!f.value}),p.includes(`whsec_`)&&w(S,{onClick:_,children:N(`secret.generate`)})]})}
function li(e){let{schema:t,value:n,base:r,label:i,input:a,onChange:o}=e
,s=J(n)
,c=J(r)
,l=s.length>0?s:[``]
;return w(`div`,{class:`admin-rows`,children:[l.map((n,s)=>h(ci,{...e,key:l.length-s,schema:{...V(t),description:t.description},value:n,base:c[s-(l.length-c.length)],required:e.required&&l.length===1,label:s===0?i:N(`secret.previous`,{label:i}),input:s===0?a:{"aria-label":N(`secret.previous`,{label:i})},onChange:e=>{let t=e===void 0?l.toSpliced(s,1):l.with(s,e)
;o(t.length>1||Array.isArray(r)?t:t[0])
}})),c.length===1&&s.length===1&&w(S,{small:!0,onClick:()=>o([``,...c]),children:N(`secret.rotate`)})]})}
function ui({value:e,onChange:t}){let n=st()
,{busy:r,error:i,run:a}=g(ne)
,o=e===void 0?`key.none`:H(e)?`key.stored`:`key.new`
;return w(`div`,{class:`admin-rows`,children:[w(`p`,{role:`status`,children:N(o)}),w(S,{disabled:r.value,onClick:()=>void a(async()=>t(await n.generateKey())),children:N(`key.generate`)}),w(f,{text:i.value})]})}
function di(e,t){return t.at(-1)===`key_sha256`?!1:U(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function M(e){let{section:t,controls:n}=l(G)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return w(a,{...e});let o=`${t}.${i.join(`.`)}`
;if(o===`hours.open`)return w(cn,{...e});if(o===`hours.closed`)return w(un,{...e});if(o===`key.key_sha256`)return w(ui,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(o))return w(nr,{...e});if(o===`channel.since`)return w(rr,{...e});if(o===`channel.signature`)return w(ir,{...e});if(U(r))return r[`x-kind`]===`list`?w(li,{...e}):w(ci,{...e});switch(r[`x-kind`]){case`boolean`:return w(ri,{...e});case`choice`:return w(ii,{...e});case`duration`:case`size`:return w(ai,{...e});case`either`:return w(oi,{...e});case`localized`:return w(nn,{...e});case`reference`:return w(ur,{...e});case`list`:return w(ea,{...e});case`map`:return i.at(-1)===`skills`?w(ei,{...e}):w(dt,{...e});case`named`:return w(dt,{...e});case`tables`:return w(en,{...e});default:return w(ni,{...e})}}
function ea(e){let t=V(e.schema)[`x-kind`]
;return w(t===`reference`?dr:t===`choice`?lt:ut,{...e})}
var ta=`basics`
,na=`advanced`
,ra=8
,ia=256
;function aa(e,t){let n=e[`x-groups`]
,r=!n||t.length<=ra
,i=({name:t})=>t===e[`x-tag`]
,a=e=>i(e)?-1:e.schema[`x-position`]??ia
,o=t.toSorted((e,t)=>a(e)-a(t))
;return[...new Set([ta,...n??[],na])].map(e=>({name:e,keys:o.filter(t=>(r||t.required||i(t)?ta:t.schema[`x-group`]??na)===e)})).filter(e=>e.keys.length>0)}
function n(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return aa(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.isVariantOnly&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function sa(e,t){let{section:n,field:r=``}=x.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&x.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:o,isNew:s,errors:c}=l(G)
,u=W(e,n)
,d=({name:e})=>A(c,[...t,e],!0).length>0
,f=({name:t})=>t===`url`&&K(e,n)?.title===`knowledge`
,p=e=>i?i.includes(e.name):!(re(o,[...t,e.name])||f(e))||d(e)
,m=(t,r)=>{let i=R(n,t,r)
;a((K(e,i)===K(e,n)?[]:u.filter(e=>e.isVariantOnly&&e.name!==t)).reduce((e,t)=>R(e,t.name,void 0),i))
}
,h=({name:i,schema:a,required:o},s,c)=>w(da,{schema:i===e[`x-tag`]?ca(a,K(e,n)):a,path:[...t,i],value:Z(n,i),base:Z(r,i),required:o,isAlone:c.length===1,onChange:e=>m(i,e)},i)
,g=({name:e})=>!s&&!Q(Z(n,e),Z(r,e))
,_=({name:e,keys:n})=>{let r=n.map(e=>sa(o,[...t,e.name])).find(Boolean)
,i=n.map(e=>ce(o,[...t,e.name])).filter(t=>t!==E(e))
,a=r||n.find(d)?.name||n.some(g)||e===`appearance`
;return w(ot,{title:E(e),summary:i.join(` · `),reveal:a,children:w(`div`,{class:`admin-fields`,children:n.map(h)})},`#${e}`)}
,v=aa(e,u.filter(p))
;return w(`div`,{class:`admin-fields`,children:v.flatMap(e=>e.name===`basics`?e.keys.map(h):_(e))})}
var ca=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function la({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:a,errors:o,warnings:s}=l(G)
,c=A([...o,...s],n,!r)
;return w(`div`,{id:e,class:`admin-notes`,children:[ue(c).map(e=>w(`p`,{class:o.includes(e)?`error`:`warning`,children:[w(m,{size:`small`}),w(rt,{text:e.message,section:i,name:a,path:n})]},e.message)),w(at,{section:i,path:n,schema:t}),c.some(it)&&w(`p`,{class:`soft`,children:N(`secret.plain`)}),(t[`x-level`]??0)>F.value&&w(`p`,{children:N(`form.level`,{level:t[`x-level`]??0})})]})}
var ua
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>ua=x.peek(),!0);
function da({isAlone:e,...t}){let{section:n,isNew:r,errors:i,inherited:a}=l(G)
,o=Z(a,t.path.join(`.`))
,u=o===void 0?t:{...t,schema:{...t.schema,default:o}}
,{schema:d,path:f,value:m,base:h,required:g,onChange:_}=u
,v=s()
,y=sa(n,f)
,b=function(e){let t=c(null)
;return p(()=>{let n=t.current
;e&&e!==ua&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}(y)
,C=ce(n,f)
,S=d[`x-kind`]
,x=!Q(m,h)
,T=S===`table`||S===`tables`||S===`named`
,B=A(i,f,!0).length>0
,D=w(la,{id:`${v}-notes`,schema:d,path:f,hasFields:T})
;if(S===`table`){let t=w($,{...u,onChange:e=>_(ee(e)&&!Q(h,{})?void 0:e)})
;return w(`div`,{ref:b,children:e?t:w(ot,{title:C,reveal:y||x||B,children:[D,t]})})}let F=di(d,f)
,J=F?`label`:`span`
,K={"aria-describedby":`${v}-notes`}
,V=F?{}:{role:`group`,"aria-labelledby":`${v}-label`,...K}
,W=x&&!r&&!T
,Y=[`admin-field`,T&&`wide`,W&&`changed`,y&&`linked`].filter(Boolean).join(` `)
;return w(`div`,{ref:b,class:Y,tabIndex:y?-1:void 0,"data-key":f.join(`.`),...V,children:[w(`div`,{class:e&&C===E(d[`x-group`]??``)&&!L.value?`unseen`:`name`,children:[w(J,{id:`${v}-label`,...F&&{for:v},children:C}),L.value&&w(`code`,{class:`soft`,children:f.at(-1)}),g&&w(`span`,{class:`soft small-text`,children:N(`form.required`)})]}),w(`div`,{children:[w(`div`,{class:`control`,children:w(M,{...u,label:C,input:{id:v,...K,"aria-invalid":B||void 0}})}),W&&w(`p`,{class:`was`,children:U(d)&&h!==void 0?N(`form.wasSecret`):N(`form.was`,{value:oe(d,h)})}),D]})]})}
export{ri as a,or as c,nn as d,X as f,A as g,G as h,di as i,I as l,O as m,n,ur as o,k as p,M as r,dr as s,$ as t,tn as u};