import{Dr as e,Er as t,Gn as n,Hr as r,Ir as i,Kr as a,Lr as o,Mr as s,Or as c,Pt as l,Rr as u,_t as d,a as f,ct as p,er as m,gn as h,gt as g,ir as _,nt as v,o as y,qr as b,rr as x,sr as S,ur as C,zn as w}from"./shared.js";import{k as T,lt as E,w as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=e(A,{de:()=>t(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(D.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`ibm850`,`MS-DOS 850 (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:t}){let n=e.choices.value
,r=L.filter(e=>e!==`single_sign_on`||t.single_sign_on)
,i=t.sheet===void 0
,a=t.separator===`	`?j(`format.tab`):`"${t.separator}"`
;return h(`section`,{"aria-labelledby":`import-format`,children:[h(`h2`,{id:`import-format`,children:j(`format`)}),h(`p`,{class:`soft`,children:j(i?`format.found`:`format.header`,{row:t.header_row,separator:a})}),h(`div`,{class:`admin-toolbar`,children:[i&&h(d,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?n.encoding??t.encoding:t.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&t.units.length>1&&h(d,{label:j(`unit`),choices:t.units.map(e=>({value:e,label:e})),value:n.unit??t.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&h(d,{label:j(`passwords`),choices:r.map(e=>({value:e,label:j(`passwords.${e}`)})),value:n.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),i&&t.samples.length>0&&h(O,{kind:t.encoding_guessed?`warning`:`info`,children:[t.encoding_guessed&&h(`p`,{children:j(`encoding.guessed`)}),h(`p`,{children:[j(`encoding.samples`),` `,h(`b`,{children:t.samples.map(c).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:n}=e.choices.value
,r=t.columns.some(({sample:e})=>e)
,i=t.columns.filter(({sample:e})=>e||!r||t.errors.length>0)
,a=i.filter(({field:e})=>!e).length
;return h(`section`,{"aria-labelledby":`import-columns`,children:[h(`h2`,{id:`import-columns`,children:j(`columns`)}),a>0&&h(O,{kind:`warning`,children:j(`columns.ignored`,{count:a})}),h(`table`,{class:`admin-table import-columns`,children:[h(`thead`,{children:h(`tr`,{children:[h(`th`,{scope:`col`,children:j(`column`)}),h(`th`,{scope:`col`,children:j(`column.header`)}),h(`th`,{scope:`col`,children:j(`column.sample`)}),h(`th`,{scope:`col`,children:j(`column.field`)})]})}),h(`tbody`,{children:i.map(r=>h(`tr`,{children:[h(`th`,{scope:`row`,children:r.letter}),h(`td`,{children:c(r.header)}),h(`td`,{class:`soft`,children:c(r.sample)}),h(`td`,{children:h(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:r.letter}),value:n[r.letter]??r.field??``,onChange:t=>e.choose({columns:{...n,[r.letter]:t.currentTarget.value}}),children:[h(`option`,{value:``,children:j(`column.ignore`)}),z(r,t).map(e=>h(`option`,{value:e,children:N(e)},e))]})})]},r.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=u({passwords:`temporary`,columns:{}}),this.preview=u(null),this.sheets=u([]),this.isReading=u(!1),this.skipsInvalid=u(!1),this.error=u(``),this.progress=u(null),this.isRetrying=u(!1),this.result=u(null),this.hasSavedPasswords=u(!1),this.rows=i(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=i(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=i(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=S(),this.kind=e
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:r}=this
;if(!r)return;let{columns:i,...a}=this.choices.peek()
,o=Object.entries(i).map(([e,t])=>[`column.${e}`,t||` `])
,s={...a,...Object.fromEntries(o)}
;this.isReading.value=!0,this.error.value=``;
let c={token:n.peek()?.token??``,path:{kind:t},query:s,file:r,timeoutMs:W}
,l=await m(`POST /v1/admin/import/{kind}/preview`,c).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=l?K(t,l):null,l&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=S())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof x&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let i=0
;i<t.length;i+=n){this.progress.value=i;
let a={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${i}`},body:{rows:t.slice(i,i+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,o=await _(()=>w(`POST /v1/admin/import/{kind}/apply`,a),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...o,imported:r.imported+o.imported,rejected:[...r.rejected,...o.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof x&&!e.retryable&&e.status!==401?p(e.message):v(e)
,J=50
;function Y({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:C(p(i))})}`.trim()}
function X({rows:e,order:t,label:n}){let r=s(0)
,i=Math.min(r.value,Math.max(0,Math.ceil(e.length/J)-1))*J
,a=e.slice(i,i+J)
,o=[...new Set([...t,...a.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,c=e=>r.value=Math.max(0,i/J+e)
;return e.length===0?h(`p`,{class:`soft`,children:j(`preview.empty`)}):h(b,{children:[h(`section`,{class:`import-rows`,tabIndex:0,"aria-label":n,children:h(`table`,{class:`admin-table`,children:[h(`thead`,{children:h(`tr`,{children:[h(`th`,{scope:`col`,children:j(`row`)}),h(`th`,{scope:`col`,children:j(`status`)}),o.map(e=>h(`th`,{scope:`col`,children:N(e)},e))]})}),h(`tbody`,{children:a.map(({row:e,status:t,values:n,changed:r,problems:i})=>h(`tr`,{class:t,children:[h(`th`,{scope:`row`,children:e}),h(`td`,{class:`import-status`,children:[h(`b`,{children:j(`status.${t}`)}),t===`changed`&&h(`p`,{class:`soft`,children:j(`changes`,{fields:r.map(N).join(`, `)})}),i.map(e=>h(`p`,{children:Y(e)},Y(e)))]}),o.map(e=>h(`td`,{children:h(`bdi`,{children:/^(email|phone|mobile)/.test(e)?n[e]?.replaceAll(` ::: `,`, `):n[e]})},e))]},e))})]})}),e.length>J&&h(`div`,{class:`import-pages`,children:[h(g,{small:!0,"aria-disabled":i===0,onClick:()=>c(-1),children:j(`pages.previous`)}),h(`span`,{role:`status`,children:j(`pages.position`,{from:i+1,to:i+a.length,count:e.length})}),h(g,{small:!0,"aria-disabled":i+J>=e.length,onClick:()=>c(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=u(new G(`agents`))
,$=n.peek()?.agent
;o(()=>{let e=n.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let e=Q.value
,[t,n]=[e.preview.value,e.result.value]
;return h(k,{title:E(`page.import`),class:`import`,children:n?h(ie,{job:e,result:n}):h(b,{children:[h(`fieldset`,{disabled:e.progress.value!==null,children:[h(te,{job:e}),t&&h(R,{job:e,preview:t}),t&&h(B,{job:e,preview:t})]}),t&&h(ne,{job:e,preview:t}),e.error.value&&h(O,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&h(re,{job:e,invalid:t.counts.invalid})]})})}
function te({job:e}){let t=Object.fromEntries(Object.entries(P[e.kind]).filter(([e])=>F(e)))
,n=e.preview.value?.counts
;return h(`section`,{children:[h(`p`,{children:j(`intro`)}),h(`div`,{class:`admin-toolbar`,children:[h(d,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:e.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),h(d,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:t}})=>t?.[0]&&e.open(t[0])},e.kind),e.sheets.value.length>1&&h(d,{label:j(`sheet`),choices:e.sheets.value.map(e=>({value:e,label:e})),value:e.choices.value.sheet??e.preview.value?.sheet??``,onChange:t=>e.choose({sheet:t.currentTarget.value,columns:{}})}),h(g,{icon:l,onClick:()=>f(`${e.kind}.csv`,[Object.keys(t).map(N),Object.values(t)]),children:j(`template`)})]}),h(`p`,{role:`status`,class:`import-counts`,children:e.isReading.value?j(`reading`):n&&j(`counts`,n)})]})}
function ne({job:e,preview:t}){let n=s(null)
,r=n.value??(t.counts.invalid>0?`invalid`:``)
;return h(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[h(`h2`,{id:`import-preview`,children:j(`preview`)}),t.errors.map(e=>h(O,{kind:`error`,children:C(p(e))},e)),t.warnings.map(e=>h(O,{kind:`warning`,children:C(p(e))},e)),h(`div`,{class:`admin-toolbar`,children:h(d,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${t.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${t.counts[e]})`})),value:r,onChange:e=>n.value=e.currentTarget.value})}),h(X,{label:j(`kind.${e.kind}`),rows:r?t.rows.filter(({status:e})=>e===r):t.rows,order:t.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},r)]})}
function re({job:e,invalid:t}){let[n,r]=[e.progress.value,e.rows.value.length]
;return n===null?h(`section`,{children:[t>0&&h(`label`,{class:`import-skip`,children:[h(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:t})]}),h(`div`,{class:`import-pages`,children:[h(g,{primary:!0,disabled:r===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:r})}),e.isBlocked.value&&h(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):h(`section`,{children:[h(`progress`,{"aria-labelledby":`import-progress`,max:r,...e.kind===`contacts`?{value:n}:{}}),h(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:n,count:r})})]})}
function ie({job:e,result:t}){let{imported:n,version:i,passwords:o,rejected:s}=t
,c=r(null)
;return a(()=>c.current?.focus(),[]),h(`section`,{children:[h(`h2`,{ref:c,tabIndex:-1,children:j(`done`,{count:n})}),i!==void 0&&h(`p`,{children:j(`done.version`,{version:String(i)})}),o.length>0&&h(O,{kind:`warning`,children:j(`done.passwords`,{count:o.length})}),s.length>0&&h(`h3`,{children:j(`done.rejected`)}),s.length>0&&h(X,{rows:s,order:[],label:j(`done.rejected`)}),h(`div`,{class:`admin-toolbar`,children:[o.length>0&&h(g,{primary:!0,icon:l,onClick:()=>{y(o),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),h(g,{disabled:e.isUnfinished.value,onClick:()=>Q.value=new G(e.kind),children:j(`again`)})]})]})}
export{ee as default};