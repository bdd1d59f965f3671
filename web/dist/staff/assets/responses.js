const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{Ar as e,C as t,En as n,Et as r,J as i,Lr as a,Lt as o,Nn as s,R as c,Rr as l,S as u,Sr as d,Tt as f,Ur as p,Vr as m,X as h,Xn as g,Xr as _,Yr as v,_r as y,_t as ee,ai as te,cn as b,en as ne,er as x,ii as re,k as S,lt as C,mr as w,mt as ie,nr as T,pr as E,ri as D,ti as O,xr as ae,yr as oe,zn as se,zt as ce}from"./shared.js";var k=l({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>a(()=>import(`./responses-de.js`),[],import.meta.url)})
,A=[`nick`,`agent`,`contact.email`,`contact.phone`]
,j=e=>k(`placeholder.${e}`)
,le=/^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/
,ue=/^'([ ,:]+)' ~ ([\w.]+) if \2$/
,M=/\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g
;function N(e){return e.replace(/\{\{([^{}]*)\}\}/g,(e,t)=>{let[,n,r,i]=le.exec(t.trim())??[]
,[,a=``,o]=ue.exec(t.trim())??[]
,s=A.find(e=>e===(n??o))
,c=r??i
;return s?`{${a}${j(s)}${c===void 0?``:`|${c}`}}`:e})}
function P(e){return e.replace(M,(e,t,n,r)=>{let i=A.find(e=>j(e)===n)
;if(!i)return e;if(r===void 0)return t?`{{ '${t}' ~ ${i} if ${i} }}`:`{{ ${i} }}`;let a=[`'`,`"`].find(e=>!r.includes(e))
;return a?`${t}{{ ${i} or ${a}${r}${a} }}`:e})}
var F=e=>[...e.matchAll(M)].map(([e])=>e).filter(e=>!/^\{[{%#]/.test(e))
,I=e=>N(e).replace(M,(e,t,n)=>A.some(e=>j(e)===n)?`${t}[${n}]`:e)
,L=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function R({wording:t,onChange:i}){let a=(e,n)=>i({text:{...t.text,[e]:n}})
;return n(re,{children:[Object.entries(t.text).map(([e,t])=>n(z,{code:e,template:t,onChange:t=>a(e,t)},e)),n(`div`,{class:`row wraps`,children:[n(`select`,{class:`field`,"aria-label":k(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&a(e.value,``),children:[n(`option`,{value:``,children:k(`language.add`)}),L.filter(e=>!(e in t.text)).map(t=>n(`option`,{value:t,children:e(t)},t))]}),n(`p`,{class:`soft small-text grow`,children:k(`placeholder.help`,{name:j(`nick`)})})]}),n(`div`,{class:`pair`,children:[n(r,{label:k(`shortcut`),hint:k(`shortcut.hint`),value:t.shortcut??``,onInput:({currentTarget:e})=>i({shortcut:e.value})}),n(r,{label:k(`category`),hint:k(`optional`),value:t.category??``,onInput:({currentTarget:e})=>i({category:e.value})})]}),n(B,{wording:t,onChange:i})]})}
function z({code:t,template:i,onChange:a}){let o=O()
,[s]=F(i)
,c=e=>{let t=document.getElementById(o)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),a(P(t.value))
}
;return n(`div`,{children:[n(r,{id:o,lines:4,label:t?k(`text.in`,{language:e(t)}):k(`text`),value:N(i),error:s&&k(`placeholder.unknown`,{text:s}),onInput:({currentTarget:e})=>a(P(e.value))}),n(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":k(`placeholder.insert`),children:A.map(j).map(e=>n(f,{bare:!0,small:!0,icon:b,onClick:()=>c(e),children:e},e))})]})}
function B({wording:{units:e=[]},onChange:t}){let r=new Map(s.value?.units.map(({unit:e,title:t})=>[e,t]))
,i=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return n(`fieldset`,{children:[n(`legend`,{children:[n(`b`,{children:k(`units`)}),` `,x.value&&n(`span`,{class:`soft`,children:k(`units.all`)})]}),n(`div`,{class:`row wraps`,children:[...new Set([...r.keys(),...e])].map(t=>n(`label`,{class:`row`,children:[n(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>i(t)}),r.get(t)||t]},t))})]})}
function V(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function H(e,t){V(e,t),t.add(e)
}
function U(e,t,n){V(e,t),t.set(e,n)
}
function W(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function de(e,t,n){return e.set(W(e,t),n),n}
function G(e,t){return e.get(W(e,t))}
var et=6
,K=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort()])
,q=new WeakMap
,J=new WeakSet
,tt=class{constructor(e){H(this,J),U(this,q,void 0),this.entries=v(null),this.drafts=v(new Map),de(q,this,new E(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(G(q,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),G(q,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await g(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=K(this.entry(e)?.wording??null)
;return r===K(n)||r===K(t)&&(await W(J,this,nt).call(this,e,n),!0)}catch(e){if(!(e instanceof w&&(e.retryable||e.code===`version_conflict`))||r+1>=et)throw e;await oe(y(r))
}}
}
;async function nt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?g(`PUT /v1/responses/entries`,{...i,body:t}):g(`DELETE /v1/responses/entries`,i))
,o=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...o]}
}
function Y(e){if(!(e instanceof w))throw e;return e.code===`malformed_field`?ae(ee(e.message)):ie(e.details)}
var X=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:s.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return k(`text.needed`);if(a&&!a.units?.length&&!x.value)return k(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return k(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?k(`changed`,{text:Object.values(s.text).map(I).join(` · `)}):k(`deleted`)}
function at(e){let{library:t,name:i,open:a,saved:s}=e
,[c,l]=[t.entry(i),t.drafts.value.get(i)]
,u=l??{name:i,wording:c?.wording??rt(),from:c?.wording??null}
,[d,m,h]=[p(``),p(!1),p(!1)]
,g=e=>{d.value=``,s.value=null,t.keep(i,e)
}
,_=async t=>{m.value||=(m.value=!0,d.value=await it(e,u,t).catch(Y),!1)
}
,v=()=>{h.value&&_(null),h.value=!h.value
}
,y=c?.editable===!1
;return n(`form`,{"aria-busy":m,onSubmit:e=>{e.preventDefault(),_(X(u.wording))
},children:[n(`div`,{class:`row`,children:[n(`h2`,{class:`grow cut`,dir:`auto`,children:i||k(`new`)}),c?.has_content&&n(`span`,{class:`chip`,children:[n(ne,{}),k(`content`)]}),c?.file&&n(`span`,{class:`chip`,children:[n(o,{}),c.file]}),n(f,{bare:!0,icon:ce,iconLabel:k(`back`),onClick:()=>{a.value=null
}})]}),n(`fieldset`,{disabled:y||m.value,children:[i===``&&n(r,{label:k(`name`),required:!0,value:u.name,onInput:({currentTarget:e})=>g({...u,name:e.value})}),n(R,{wording:u.wording,onChange:e=>g({...u,wording:{...u.wording,...e}})})]}),d.value&&n(`p`,{class:`refusal`,role:`alert`,children:d}),y?n(`p`,{class:`soft`,children:k(`foreign`)}):n(`div`,{class:`row wraps`,children:[n(f,{primary:!0,type:`submit`,children:k(`save`)}),l&&n(f,{bare:!0,onClick:()=>g(null),children:k(`discard`)}),n(`span`,{class:`grow soft`,role:`status`,children:s.value===i&&k(`saved`)}),c&&n(f,{bare:!h.value,onClick:v,children:k(h.value?`delete.sure`:`delete`)})]})]})}
var ot=C(async()=>(await a(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>t.value.tab===`articles`
;function st({who:e}){let t=_(()=>new tt(e.agent),[])
,r=p([...t.drafts.peek().keys()].at(-1)??null)
,i=p(null)
,a=p(``)
,o=async()=>{await se(),a.value=await t.load().then(()=>``,Y)
}
,s=_(()=>new c(e,{store:new E(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void o()}),[])
;if(D(()=>(s.start(),()=>s.stop()),[]),Z())return n(h,{page:`responses`,socket:s,children:n(ot,{tabs:n(Q,{})})});let l=t.entries.value
;return n(h,{page:`responses`,socket:s,status:l&&n(`span`,{children:k(`version`,{version:l.version})}),children:n(`main`,{class:`library ${r.value===null?``:`edits`}`,children:[n(`h1`,{class:`unseen`,children:k(`title`)}),l?n(ut,{library:t,open:r}):n(`p`,{class:`empty`,role:`alert`,children:a}),n(`div`,{class:`leaf`,children:l&&(r.value===null?n(`p`,{class:`empty`,children:k(`choose`)}):n(at,{library:t,name:r.value,open:r,saved:i},r.value))})]})})}
function Q(){let e=(e,t)=>n(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>u({tab:e},{step:!0}),children:t})
;return n(`div`,{class:`library-tabs`,children:[e(``,k(`title`)),e(`articles`,k(`articles`))]})}
var ct=({name:e,wording:t})=>S([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:t}){let r=p(``)
,i=S(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(i)).sort(lt)
;return n(`div`,{class:`entries`,children:[n(Q,{}),n(`div`,{class:`row`,children:[n(`input`,{type:`search`,class:`field`,"aria-label":k(`find`),placeholder:k(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),n(f,{icon:b,onClick:()=>{t.value=``
},children:k(`new`)})]}),a.length===0&&n(`p`,{class:`empty`,children:k(`none`)}),n(`ul`,{children:a.map(({name:r,wording:i})=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":t.value===r||void 0,onClick:()=>{t.value=r
},children:[n(`span`,{class:`row`,children:[n(`b`,{class:`cut`,dir:`auto`,children:r}),i.shortcut&&n(`kbd`,{children:[`/`,i.shortcut]}),n(`span`,{class:`grow`}),n(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(r)?k(`unsaved`):i.category})]}),n(`span`,{class:`soft cut`,dir:`auto`,children:I(i.text[``]??i.text.en??Object.values(i.text)[0]??``)})]})},r))})]})}
var $=document.getElementById(`page`)
;await m(navigator.languages,d),$&&te(n(function(){let e=T.value
;return e?n(st,{who:e},e.agent):n(i,{})},{}),$);
