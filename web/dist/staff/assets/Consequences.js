import{En as e,Nr as t,ci as n}from"./shared.js";import{D as r,L as i,S as a,f as o,i as s,r as c,u as l,ut as u}from"./words.js";import{c as d,n as f,r as p}from"./Prose.js";import{t as m}from"./Link.js";import{t as h}from"./Notice.js";var g=20
;function _({outcome:r,entries:i=[]}){let{errors:a,warnings:s,retention:l}=r
;return e(n,{children:[e(x,{kind:`error`,findings:a,entries:i}),r.removes_own_access&&e(h,{kind:`warning`,children:u(`change.ownAccess`)}),l.map(({kind:n,service:r=``,keep:i,count:a,capped:s,effective_at:l})=>e(h,{kind:`warning`,children:[u(`retention.deletes.${n}`,{service:c({section:`service`,name:r}),keep:o({"x-kind":`duration`},i),time:t(l)}),` `,u(s?`retention.capped`:a>0?`retention.estimate`:`retention.none`,{count:a})]},`${n} ${r}`)),e(x,{kind:`warning`,findings:d(s),entries:i})]})}
function v({items:t,children:n}){return e(`ul`,{class:`admin-findings`,children:[t.slice(0,g).map((t,r)=>e(`li`,{children:n(t)},r)),t.length>g&&e(`li`,{children:u(`words.more`,{count:t.length-g})})]})}
function y({edit:e=-1,key:t,path:n},i){let o=i[e]
;if(o)return{entry:o,path:t?.split(`.`)??[]};let[s=``,...c]=n.replaceAll(`"`,``).split(`.`)
,l=c.findIndex((e,t)=>t>0&&a(s).properties?.[e])
,u=r(s)?0:s===`agent`?l<0?c.length:l:1
;return{entry:{section:s,name:c.slice(0,u).join(`.`)},path:c.slice(u)}}
function b({finding:t,entries:r}){let{entry:a,path:o}=y(t,r)
,{section:c,name:d}=a
,h={section:c,path:c===`flow`?[]:o}
,{line:g,message:_}=t
,v=g&&i.value?u(`change.line`,{line:g}):l(c,h.path)
;return e(n,{children:[c&&e(m,{to:p(h,d),children:[...new Set([s(a),v])].filter(Boolean).join(` · `)}),c&&`: `,e(f,{text:_,name:d,...h})]})}
function x({kind:t,findings:n,entries:r}){return n.length===0?null:e(`div`,{class:`admin-notice ${t}`,children:e(v,{items:n,children:t=>e(b,{finding:t,entries:r})})})}
export{x as n,_ as t};