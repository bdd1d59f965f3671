import{$r as e,C as t,En as n,Er as r,Gr as i,_t as a,gt as o,si as s}from"./shared.js";import{ut as c}from"./words.js";import{n as l}from"./Prose.js";import{t as u}from"./Notice.js";import{t as d}from"./Sheet.js";function f(t,a){let o=e(null)
,l=async()=>{let e=await t()
;await i(navigator.languages,r),o.value=e
}
;return function(e){let{value:t}=o
,r=t!==null&&t!==`failed`
;if(s(()=>{r||l().catch(()=>o.value=`failed`)
},[]),r)return n(t.default,{...e});let i=t?n(u,{kind:`error`,children:c(`page.failed`)}):n(`p`,{class:`soft`,children:c(`loading`)})
;return a?n(d,{title:c(a),children:i}):i}}
function p({text:e,section:r=`channel`}){return n(l,{section:r,name:t.value.name,lang:o(e),text:a(e).replace(/(run) `holdfast channel try NAME --register`/gi,(e,t)=>`${t===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};