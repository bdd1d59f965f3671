const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./articles-Articles.js`,`./shared.js`,`./shared.css`,`./talk.js`,`./talk.css`,`./Articles.css`]))=>i.map(i=>d[i])
;import{$r as e,A as t,C as n,Et as r,Fr as i,Ir as a,Jn as o,Jr as s,Ln as c,Lt as l,Mn as u,Or as d,Qn as f,Tn as p,Tt as m,Vr as h,Y as g,Z as _,_r as v,_t as y,br as ee,dr as b,en as te,er as ne,fr as x,hr as S,lt as C,mt as re,ni as ie,qr as w,ri as T,sn as E,ti as D,w as O,yr as ae,z as oe,zr as se,zt as ce}from"./shared.js";var k=a({articles:`Articles`,title:`Responses`,find:`Search responses`,new:`New response`,none:`No responses found.`,choose:`Select a response or create one. Agents insert responses by typing / in the message box.`,back:`Back to list`,name:`Name`,"name.taken":`A response named {name} already exists. Choose another name.`,shortcut:`Shortcut`,"shortcut.hint":`one word`,category:`Category`,optional:`optional`,units:`Available to`,"units.all":`Select none to make it available to everyone.`,"units.needed":`Select at least one of your units.`,text:`Text`,"text.in":`Text in {language}`,"text.needed":`Enter the response text.`,"language.add":`Add a language`,"placeholder.nick":`Customer name`,"placeholder.agent":`Agent name`,"placeholder.contact.email":`Customer email`,"placeholder.contact.phone":`Customer phone`,"placeholder.insert":`Insert a placeholder`,"placeholder.unknown":`{text} is not a placeholder and would be sent as written.`,"placeholder.help":`If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.`,content:`Includes quick replies, cards or a form`,foreign:`This response is shared with other units. Only an admin can change it.`,save:`Save`,saved:`Saved. Agents can use it now.`,unsaved:`Unsaved changes`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,changed:`Another user changed this response: “{text}” Save again to overwrite it.`,deleted:`Another user deleted this response. Save again to restore it.`,version:`Version {version}`},{de:()=>i(()=>import(`./responses-de.js`),[],import.meta.url)})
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
;function R({wording:e,onChange:t}){let n=(n,r)=>t({text:{...e.text,[n]:r}})
;return p(ie,{children:[Object.entries(e.text).map(([e,t])=>p(z,{code:e,template:t,onChange:t=>n(e,t)},e)),p(`div`,{class:`row wraps`,children:[p(`select`,{class:`field`,"aria-label":k(`language.add`),value:``,onChange:({currentTarget:e})=>e.value&&n(e.value,``),children:[p(`option`,{value:``,children:k(`language.add`)}),L.filter(t=>!(t in e.text)).map(e=>p(`option`,{value:e,children:d(e)},e))]}),p(`p`,{class:`soft small-text grow`,children:k(`placeholder.help`,{name:j(`nick`)})})]}),p(`div`,{class:`pair`,children:[p(r,{label:k(`shortcut`),hint:k(`shortcut.hint`),value:e.shortcut??``,onInput:({currentTarget:e})=>t({shortcut:e.value})}),p(r,{label:k(`category`),hint:k(`optional`),value:e.category??``,onInput:({currentTarget:e})=>t({category:e.value})})]}),p(B,{wording:e,onChange:t})]})}
function z({code:t,template:n,onChange:i}){let a=e()
,[o]=F(n)
,s=e=>{let t=document.getElementById(a)
;t.setRangeText(`{${e}}`,t.selectionStart,t.selectionEnd,`end`),t.focus(),i(P(t.value))
}
;return p(`div`,{children:[p(r,{id:a,lines:4,label:t?k(`text.in`,{language:d(t)}):k(`text`),value:N(n),error:o&&k(`placeholder.unknown`,{text:o}),onInput:({currentTarget:e})=>i(P(e.value))}),p(`div`,{class:`row wraps placeholders`,role:`group`,"aria-label":k(`placeholder.insert`),children:A.map(j).map(e=>p(m,{bare:!0,small:!0,icon:E,onClick:()=>s(e),children:e},e))})]})}
function B({wording:{units:e=[]},onChange:t}){let n=new Map(u.value?.units.map(({unit:e,title:t})=>[e,t]))
,r=n=>t({units:e.includes(n)?e.filter(e=>e!==n):[...e,n]})
;return p(`fieldset`,{children:[p(`legend`,{children:[p(`b`,{children:k(`units`)}),` `,f.value&&p(`span`,{class:`soft`,children:k(`units.all`)})]}),p(`div`,{class:`row wraps`,children:[...new Set([...n.keys(),...e])].map(t=>p(`label`,{class:`row`,children:[p(`input`,{type:`checkbox`,checked:e.includes(t),onChange:()=>r(t)}),n.get(t)||t]},t))})]})}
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
,tt=class{constructor(e){H(this,J),U(this,q,void 0),this.entries=w(null),this.drafts=w(new Map),de(q,this,new b(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(G(q,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),G(q,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await o(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,t,n){for(let r=0
;;r+=1)try{await this.load();
let r=K(this.entry(e)?.wording??null)
;return r===K(n)||r===K(t)&&(await W(J,this,nt).call(this,e,n),!0)}catch(e){if(!(e instanceof x&&(e.retryable||e.code===`version_conflict`))||r+1>=et)throw e;await v(S(r))
}}
}
;async function nt(e,t){let{version:n,responses:r}=this.entries.value??{version:0,responses:[]}
,i={query:{name:e},header:{"If-Match":String(n)}}
,{version:a}=await(t?o(`PUT /v1/responses/entries`,{...i,body:t}):o(`DELETE /v1/responses/entries`,i))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:a,responses:[...r.filter(t=>t.name!==e),...s]}
}
function Y(e){if(!(e instanceof x))throw e;return e.code===`malformed_field`?ae(y(e.message)):re(e.details)}
var X=({shortcut:e,category:t,units:n,text:r})=>({shortcut:e?.trim().replace(/^\//,``)||null,category:t?.trim()||null,units:n,text:Object.fromEntries(Object.entries(r).filter(([,e])=>e.trim()))})
,rt=()=>({shortcut:null,category:null,units:u.value?.units.map(({unit:e})=>e)??[],text:{"":``}})
;async function it({library:e,name:t,open:n,saved:r},i,a){if(a&&Object.keys(a.text).length===0)return k(`text.needed`);if(a&&!a.units?.length&&!f.value)return k(`units.needed`);let o=t===``?i.name.trim():t
;if(await e.change(o,i.from,a))return e.keep(t,null),r.value=o,n.value===t&&(n.value=a&&o),``;if(t===``)return k(`name.taken`,{name:o});let s=e.entry(t)?.wording??null
;return e.keep(t,{...i,from:s}),s?k(`changed`,{text:Object.values(s.text).map(I).join(` · `)}):k(`deleted`)}
function at(e){let{library:t,name:n,open:i,saved:a}=e
,[o,s]=[t.entry(n),t.drafts.value.get(n)]
,c=s??{name:n,wording:o?.wording??rt(),from:o?.wording??null}
,[u,d,f]=[h(``),h(!1),h(!1)]
,g=e=>{u.value=``,a.value=null,t.keep(n,e)
}
,_=async t=>{d.value||=(d.value=!0,u.value=await it(e,c,t).catch(Y),!1)
}
,v=()=>{f.value&&_(null),f.value=!f.value
}
,y=o?.editable===!1
;return p(`form`,{"aria-busy":d,onSubmit:e=>{e.preventDefault(),_(X(c.wording))
},children:[p(`div`,{class:`row`,children:[p(`h2`,{class:`grow cut`,dir:`auto`,children:n||k(`new`)}),o?.has_content&&p(`span`,{class:`chip`,children:[p(te,{}),k(`content`)]}),o?.file&&p(`span`,{class:`chip`,children:[p(l,{}),o.file]}),p(m,{bare:!0,icon:ce,iconLabel:k(`back`),onClick:()=>{i.value=null
}})]}),p(`fieldset`,{disabled:y||d.value,children:[n===``&&p(r,{label:k(`name`),required:!0,value:c.name,onInput:({currentTarget:e})=>g({...c,name:e.value})}),p(R,{wording:c.wording,onChange:e=>g({...c,wording:{...c.wording,...e}})})]}),u.value&&p(`p`,{class:`refusal`,role:`alert`,children:u}),y?p(`p`,{class:`soft`,children:k(`foreign`)}):p(`div`,{class:`row wraps`,children:[p(m,{primary:!0,type:`submit`,children:k(`save`)}),s&&p(m,{bare:!0,onClick:()=>g(null),children:k(`discard`)}),p(`span`,{class:`grow soft`,role:`status`,children:a.value===n&&k(`saved`)}),o&&p(m,{bare:!f.value,onClick:v,children:k(f.value?`delete.sure`:`delete`)})]})]})}
var ot=C(async()=>(await i(async()=>{let{Articles:e}=await import(`./articles-Articles.js`)
;return{Articles:e}},__vite__mapDeps([0,1,2,3,4,5]),import.meta.url)).Articles)
,Z=()=>O.value.tab===`articles`
;function st({who:e}){let t=s(()=>new tt(e.agent),[])
,n=h([...t.drafts.peek().keys()].at(-1)??null)
,r=h(null)
,i=h(``)
,a=async()=>{await c(),i.value=await t.load().then(()=>``,Y)
}
,o=s(()=>new oe(e,{store:new b(`sessionStorage`,`holdfast.responses.`),onFrame:()=>{},onConnect:()=>void a()}),[])
;if(D(()=>(o.start(),()=>o.stop()),[]),Z())return p(_,{page:`responses`,socket:o,children:p(ot,{tabs:p(Q,{})})});let l=t.entries.value
;return p(_,{page:`responses`,socket:o,status:l&&p(`span`,{children:k(`version`,{version:l.version})}),children:p(`main`,{class:`library ${n.value===null?``:`edits`}`,children:[p(`h1`,{class:`unseen`,children:k(`title`)}),l?p(ut,{library:t,open:n}):p(`p`,{class:`empty`,role:`alert`,children:i}),p(`div`,{class:`leaf`,children:l&&(n.value===null?p(`p`,{class:`empty`,children:k(`choose`)}):p(at,{library:t,name:n.value,open:n,saved:r},n.value))})]})})}
function Q(){let e=(e,t)=>p(`button`,{type:`button`,"aria-pressed":Z()===(e!==``),onClick:()=>n({tab:e},{step:!0}),children:t})
;return p(`div`,{class:`library-tabs`,children:[e(``,k(`title`)),e(`articles`,k(`articles`))]})}
var ct=({name:e,wording:n})=>t([e,`/${n.shortcut??``}`,n.category,...Object.values(n.text)].join(` `))
,lt=(e,t)=>(e.wording.category??``).localeCompare(t.wording.category??``)||e.name.localeCompare(t.name)
;function ut({library:e,open:n}){let r=h(``)
,i=t(r.value)
,a=(e.entries.value?.responses??[]).filter(e=>ct(e).includes(i)).sort(lt)
;return p(`div`,{class:`entries`,children:[p(Q,{}),p(`div`,{class:`row`,children:[p(`input`,{type:`search`,class:`field`,"aria-label":k(`find`),placeholder:k(`find`),onInput:({currentTarget:e})=>{r.value=e.value
}}),p(m,{icon:E,onClick:()=>{n.value=``
},children:k(`new`)})]}),a.length===0&&p(`p`,{class:`empty`,children:k(`none`)}),p(`ul`,{children:a.map(({name:t,wording:r})=>p(`li`,{children:p(`button`,{type:`button`,"aria-current":n.value===t||void 0,onClick:()=>{n.value=t
},children:[p(`span`,{class:`row`,children:[p(`b`,{class:`cut`,dir:`auto`,children:t}),r.shortcut&&p(`kbd`,{children:[`/`,r.shortcut]}),p(`span`,{class:`grow`}),p(`span`,{class:`soft small-text cut`,children:e.drafts.value.has(t)?k(`unsaved`):r.category})]}),p(`span`,{class:`soft cut`,dir:`auto`,children:I(r.text[``]??r.text.en??Object.values(r.text)[0]??``)})]})},t))})]})}
var $=document.getElementById(`page`)
;await se(navigator.languages,ee),$&&T(p(function(){let e=ne.value
;return e?p(st,{who:e},e.agent):p(g,{})},{}),$);
