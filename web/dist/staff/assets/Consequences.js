import{En as e,ii as t,kr as n}from"./shared.js";import{E as r,I as i,f as a,i as o,lt as s,r as c,u as l,x as u}from"./words.js";import{t as d}from"./Link.js";import{t as f}from"./Notice.js";import{i as p,r as m}from"./Fold.js";var h=20
;function g({outcome:r,entries:i=[]}){let{errors:l,warnings:u,regained_access:d,retention:p}=r
;return e(t,{children:[e(b,{kind:`error`,findings:l,entries:i}),r.removes_own_access&&e(f,{kind:`warning`,children:s(`change.ownAccess`)}),p.map(({kind:t,service:r=``,keep:i,count:o,capped:l,effective_at:u})=>e(f,{kind:`warning`,children:[s(`retention.deletes.${t}`,{service:c({section:`service`,name:r}),keep:a({"x-kind":`duration`},i),time:n(u)}),` `,s(l?`retention.capped`:o>0?`retention.estimate`:`retention.none`,{count:o})]},`${t} ${r}`)),d.length>0&&e(f,{kind:`warning`,children:[s(`change.regained`,{count:d.length}),e(_,{items:d,children:e=>`${o(e)} (${e.roles.join(`, `)})`})]}),e(b,{kind:`warning`,findings:u,entries:i})]})}
function _({items:t,children:n}){return e(`ul`,{class:`admin-findings`,children:[t.slice(0,h).map((t,r)=>e(`li`,{children:n(t)},r)),t.length>h&&e(`li`,{children:s(`words.more`,{count:t.length-h})})]})}
function v({edit:e=-1,key:t,path:n},i){let a=i[e]
;if(a)return{entry:a,path:t?.split(`.`)??[]};let[o=``,...s]=n.replaceAll(`"`,``).split(`.`)
,c=s.findIndex((e,t)=>t>0&&u(o).properties?.[e])
,l=r(o)?0:o===`agent`?c<0?s.length:c:1
;return{entry:{section:o,name:s.slice(0,l).join(`.`)},path:s.slice(l)}}
function y({finding:n,entries:r}){let{entry:a,path:c}=v(n,r)
,{section:u,name:f}=a
,h={section:u,path:u===`flow`?[]:c}
,{line:g,message:_}=n
,y=g&&i.value?s(`change.line`,{line:g}):l(u,h.path)
;return e(t,{children:[u&&e(d,{to:p(h,f),children:[...new Set([o(a),y])].filter(Boolean).join(` · `)}),u&&`: `,e(m,{text:_,name:f,...h})]})}
function b({kind:t,findings:n,entries:r}){return n.length===0?null:e(`div`,{class:`admin-notice ${t}`,children:e(_,{items:n,children:t=>e(y,{finding:t,entries:r})})})}
export{b as n,g as t};