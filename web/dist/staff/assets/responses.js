const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{Ar as e,At as t,B as n,C as r,Cn as i,Dr as a,Er as o,Gn as s,Gt as c,H as l,Jr as u,Kr as d,L as f,Mr as p,On as m,Ot as h,Qt as g,Rr as _,Un as v,Wr as ee,_t as y,at as te,cr as ne,ct as re,dr as b,et as x,gn as S,gt as C,k as w,nr as T,or as ie,qr as E,rr as D,ur as ae,w as oe,yr as O,zn as k,zr as A}from"./shared.js";var j=a({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>o(()=>import(`./responses-de.js`),[],import.meta.url)})
,M=[`nick`,`agent`,`contact.email`,`contact.phone`]
,N=e=>j(`placeholder.${e}`)
,se=/^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/
,ce=/^'([ ,:]+)' ~ ([\w.]+) if \2$/
,P=/\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g
;function F(e){return e.replace(/\{\{([^{}]*)\}\}/g,(e,t)=>{let[,n,r,i]=se.exec(t.trim())??[]
,[,a=``,o]=ce.exec(t.trim())??[]
,s=M.find(e=>e===(n??o))
,c=r??i
;return s?`{${a}${N(s)}${c===void 0?``:`|${c}`}}`:e})}
function I(e){return e.replace(P,(e,t,n,r)=>{let i=M.find(e=>N(e)===n)
;if(!i)return e;if(r===void 0)return t?`{{ '${t}' ~ ${i} if ${i} }}`:`{{ ${i} }}`;let a=[`'`,`"`].find(e=>!r.includes(e))
;return a?`${t}{{ ${i} or ${a}${r}${a} }}`:e})}
var L=e=>[...e.matchAll(P)].map(([e])=>e).filter(e=>!/^\{[{%#]/.test(e))
,R=e=>F(e).replace(P,(e,t,n)=>M.some(e=>N(e)===n)?`${t}[${n}]`:e)
,z=[`ar`,`de`,`en`,`es`,`fr`,`it`,`ja`,`nl`,`pl`,`pt`,`tr`,`zh`]
;function B({wording:e,onChange:t}){let n=(n,r)=>t({text:{...e.text,[n]:r}})
;return S(E,{children:[Object.entries(e.text).map(([e,t])=>S(V,{code:e,template:t,onChange:t=>n(e,t)},e)),S(`div`,{class:`row wraps`,children:[S(`select`,{class:`field`,"aria-label":j(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[S(`option`,{value:``,children:j(`language.add`)}),z.filter(t=>!(t in e.text)).map(e=>S(`option`,{value:e,children:O(e)},e))]}),S(`p`,{class:`soft small-text grow`,children:j(`placeholder.help`,{name:N(`nick`)})})]}),S(`div`,{class:`pair`,children:[S(y,{label:j(`shortcut`),hint:j(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),S(y,{label:j(`category`),hint:j(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),S(H,{wording:e,onChange:t})]})}
function V({code:e,template:t,onChange:n}){let r=ee()
,[i]=L(t)
,a=e=>{let t=document.getElementById(r)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),n(I(t.value))
}
;return S(`div`,{children:[S(y,{id:r,lines:4,label:e?j(`text.in`,{language:O(e)}):j(`text`),value:F(t),error:i&&j(`placeholder.unknown`,{text:i}),onInput:({currentTarget:e})=>n(I(e.value))}),S(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":j(`placeholder.insert`),children:M.map(N).map(e=>S(C,{bare:!0,small:!0,icon:g,onClick:()=>a(e),children:e},e))})]})}
function H({wording:{units:e=[]},onChange:t}){let n=new Map(i.value?.units.map(({unit:e,title:t})=>[e,t]))
,r=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return S(`fieldset`,{children:[S(`legend`,{children:[S(`b`,{children:j(`units`)}),` `,v.value&&S(`span`,{class:`soft`,children:j(`units.all`)})]}),S(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(t=>S(`label`,{class:`row`,children:[S(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>r(t)}),n.get(t)||t]},t))})]})}
function U(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function W(e,t){U(e,t),t.add(e)
}
function le(e,t,n){U(e,t),t.set(e,n)
}
function G(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function ue(e,t,n){return e.set(G(e,t),n),n}
function K(e,t){return e.get(G(e,t))}
var de=6
,q=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort()])
,J=new WeakMap
,Y=new WeakSet
,et=class{constructor(e){W(this,Y),le(this,J,void 0),this.entries=_(null),this.drafts=_(new Map),ue(J,this,new T(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(K(J,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),K(J,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await k(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=q(this.entry(e)?.wording??null)
;return r===q(n)||r===q(t)&&(await G(Y,this,tt).call(this,e,n),!0)}catch(e){if(!(e instanceof D&&(e.retryable||e.code===`version_conflict`))||r+1>=de)throw e;await ne(ie(r))
}}
}
;async function tt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?k(`PUT /v1/responses/entries`,{...i,body:t}):k(`DELETE /v1/responses/entries`,i))
,o=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...o]}
}
function X(e){if(!(e instanceof D))throw e;return e.code===`malformed_field`?ae(re(e.message)):te(e.details)}
var nt=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:i.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return j(`text.needed`);if(a&&!a.units?.length&&!v.value)return j(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return j(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?j(`changed`,{text:Object.values(s.text).map(R).join(` · `)}):j(`deleted`)}
function at(e){let{library:n,name:r,open:i,saved:a}=e
,[o,s]=[n.entry(r),n.drafts.value.get(r)]
,l=s??{name:r,wording:o?.wording??rt(),from:o?.wording??null}
,[u,d,f]=[p(``),p(!1),p(!1)]
,m=e=>{u.value=``,a.value=null,n.keep(r,e)
}
,g=async t=>{d.value||=(d.value=!0,u.value=await it(e,l,t).catch(X),!1)
}
,_=()=>{f.value&&g(null),f.value=!f.value
}
,v=o?.editable===!1
;return S(`form`,{"aria-busy":d,onSubmit:e=>{e.preventDefault(),g(nt(l.wording))
},children:[S(`div`,{class:`row`,children:[S(`h2`,{class:`grow cut`,dir:`auto`,children:r||j(`new`)}),o?.has_content&&S(`span`,{class:`chip`,children:[S(c,{}),j(`content`)]}),o?.file&&S(`span`,{class:`chip`,children:[S(h,{}),o.file]}),S(C,{bare:!0,icon:t,iconLabel:j(`back`),onClick:()=>{i.value=null
}})]}),S(`fieldset`,{disabled:v||d.value,children:[r===``&&S(y,{label:j(`name`),required:!0,value:l.name,onInput:({currentTarget:e})=>m({...l,name:e.value})}),S(B,{wording:l.wording,onChange:e=>m({...l,wording:{...l.wording,...e}})})]}),u.value&&S(`p`,{class:`refusal`,role:`alert`,children:u}),v?S(`p`,{class:`soft`,children:j(`foreign`)}):S(`div`,{class:`row wraps`,children:[S(C,{primary:!0,type:`submit`,children:j(`save`)}),s&&S(C,{bare:!0,onClick:()=>m(null),children:j(`discard`)}),S(`span`,{class:`grow soft`,role:`status`,children:a.value===r&&j(`saved`)}),o&&S(C,{bare:!f.value,onClick:_,children:j(f.value?`delete.sure`:`delete`)})]})]})}
var ot=x(async()=>(await o(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>oe.value.tab===`articles`
;function st({who:e}){let t=A(()=>new et(e.agent),[])
,n=p([...t.drafts.peek().keys()].at(-1)??null)
,r=p(null)
,i=p(``)
,a=async()=>{await m(),i.value=await t.load().then(()=>``,X)
}
,o=A(()=>new f(e,{store:new T(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void a()}),[])
;if(d(()=>(o.start(),()=>o.stop()),[]),Z())return S(l,{page:`responses`,socket:o,children:S(ot,{tabs:S(Q,{})})});let s=t.entries.value
;return S(l,{page:`responses`,socket:o,status:s&&S(`span`,{children:j(`version`,{version:s.version})}),children:S(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[S(`h1`,{class:`unseen`,children:j(`title`)}),s?S(ut,{library:t,open:n}):S(`p`,{class:`empty`,role:`alert`,children:i}),S(`div`,{class:`leaf`,children:s&&(n.value===null?S(`p`,{class:`empty`,children:j(`choose`)}):S(at,{library:t,name:n.value,open:n,saved:r},n.value))})]})})}
function Q(){let e=(e,t)=>S(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>r({tab:e},{step:!0}),children:t})
;return S(`div`,{class:`library-tabs`,children:[e(``,j(`title`)),e(`articles`,j(`articles`))]})}
var ct=({name:e,wording:t})=>w([e,`/${t.shortcut??``}`,t.category,...Object.values(t.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:t}){let n=p(``)
,r=w(n.value)
,i=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(r)).sort(lt)
;return S(`div`,{class:`entries`,children:[S(Q,{}),S(`div`,{class:`row`,children:[S(`input`,{type:`search`,class:`field`,"aria-label":j(`find`),placeholder:j(`find`),onInput:({currentTarget:e})=>{n.value=e.value
}}),S(C,{icon:g,onClick:()=>{t.value=``
},children:j(`new`)})]}),i.length===0&&S(`p`,{class:`empty`,children:j(`none`)}),S(`ul`,{children:i.map(({name:n,wording:r})=>S(`li`,{children:S(`button`,{type:`button`,"aria-current":t.value===n||void 0,onClick:()=>{t.value=n
},children:[S(`span`,{class:`row`,children:[S(`b`,{class:`cut`,dir:`auto`,children:n}),r.shortcut&&S(`kbd`,{children:[`/`,r.shortcut]}),S(`span`,{class:`grow`}),S(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(n)?j(`unsaved`):r.category})]}),S(`span`,{class:`soft cut`,dir:`auto`,children:R(r.text[``]??r.text.en??Object.values(r.text)[0]??``)})]})},n))})]})}
var $=document.getElementById(`page`)
;await e(navigator.languages,b),$&&u(S(function(){let e=s.value
;return e?S(st,{who:e},e.agent):S(n,{})},{}),$);
